import { shellWord } from '@hsmlab/base'
import { type CompletedCommand, placeOf, placesOf, valuePlaces } from './command-tree.ts'

const args = (list: ReadonlyArray<string>): string => shellWord(list.join(' '))

const ofValues = (commands: ReadonlyArray<CompletedCommand>): ReadonlyArray<string> =>
  valuePlaces(commands).map(({ places, value }) => {
    const pattern = places.map(shellWord).join(' | ')
    if (value === 'file') return `    ${pattern}) return ;;`
    // These values are never file names.
    if (value === 'any') return `    ${pattern}) compopt +o default; return ;;`
    return `    ${pattern}) words=${args(value)} ;;`
  })

const ofCommand = (command: CompletedCommand): string => {
  const { commands, options, argument } = command
  const flags = options.flatMap((option) => option.flags)
  const names = commands.map(({ name }) => name)
  const own = [...names, ...(Array.isArray(argument) ? argument : []), ...flags]
  const files = argument === 'file' ? `[[ $word == -* ]] || return; ` : ''
  return `        ${shellWord(placeOf(command.path))}) ${files}words=${args(own)} ;;`
}

/** Needs only bash 4. It works without the package bash-completion, and does not start hsmlab. */
export const bashCompletion = (program: string, commands: ReadonlyArray<CompletedCommand>): string =>
  `# Completion of ${program} for bash. In ~/.bashrc: source <(${program} completion bash)
_${program}() {
  local word=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD - 1]} at= words= i
  # bash parts --name=value at the equals sign.
  if [[ $word == = ]]; then word=; elif [[ $before == = ]]; then before=\${COMP_WORDS[COMP_CWORD - 2]}; fi
  for ((i = 1; i < COMP_CWORD; i++)); do
    case "$at \${COMP_WORDS[i]}" in
    ${placesOf(commands).map(shellWord).join(' | ')}) at+=" \${COMP_WORDS[i]}" ;;
    esac
  done
  COMPREPLY=()
  case "$at $before" in
${ofValues(commands).join('\n')}
    *)
      case "$at" in
${commands.map(ofCommand).join('\n')}
      esac
      ;;
  esac
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _${program} ${program}`
