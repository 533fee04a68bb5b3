import { fishWord } from '../env-format.ts'
import { type CompletedCommand, type CompletedOption, placeOf, placesOf, type Value } from './command-tree.ts'

const valueArguments = (value: Value | undefined): string => {
  if (value === undefined) return ''
  if (value === 'file') return ' -r -F'
  return value === 'any' ? ' -x' : ` -x -a ${fishWord(value.join(' '))}`
}

const flagArguments = ({ flags }: CompletedOption): string =>
  flags.map((flag) => (flag.startsWith('--') ? ` -l ${flag.slice(2)}` : ` -s ${flag.slice(1)}`)).join('')

/** One line for each subcommand, option and argument of a command. */
const ofCommand = (program: string, { path, commands, options, argument }: CompletedCommand): ReadonlyArray<string> => {
  const here = `complete -c ${program} -n ${fishWord(`__${program}_at ${fishWord(placeOf(path))}`)}`
  return [
    ...commands.map(({ name, summary }) => `${here} -a ${name} -d ${fishWord(summary)}`),
    ...options.map(
      (option) => `${here}${flagArguments(option)}${valueArguments(option.value)} -d ${fishWord(option.summary)}`,
    ),
    ...(argument === 'file' ? [`${here} -F`] : []),
    ...(Array.isArray(argument) ? [`${here} -a ${fishWord(argument.join(' '))}`] : []),
  ]
}

export const fishCompletion = (program: string, commands: ReadonlyArray<CompletedCommand>): string =>
  `# Completion of ${program} for fish: ${program} completion fish > ~/.config/fish/completions/${program}.fish
function __${program}_at
    set -l at ''
    for word in (commandline -opc)[2..-1]
        switch "$at $word"
            case ${placesOf(commands).map(fishWord).join(' ')}
                set at "$at $word"
        end
    end
    test "$at" = "$argv[1]"
end
complete -c ${program} -f
${commands.flatMap((command) => ofCommand(program, command)).join('\n')}`
