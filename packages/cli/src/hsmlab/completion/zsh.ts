import { shellWord } from '@hsmlab/base'
import { type CompletedCommand, placeOf, placesOf, valuePlaces } from './command-tree.ts'

/** `name:description`, the format of _describe. */
const described = (name: string, summary: string): string => shellWord(`${name.replaceAll(':', '\\:')}:${summary}`)

const ofValues = (commands: ReadonlyArray<CompletedCommand>): ReadonlyArray<string> =>
  valuePlaces(commands).map(({ places, value }) => {
    const pattern = places.map(shellWord).join('|')
    if (value === 'file') return `    (${pattern}) _files; return ;;`
    return value === 'any'
      ? `    (${pattern}) return ;;`
      : `    (${pattern}) compadd -- ${value.map(shellWord).join(' ')}; return ;;`
  })

const ofCommand = (command: CompletedCommand): string => {
  const { commands, options, argument } = command
  const names = commands.map(({ name, summary }) => described(name, summary))
  const flags = options.flatMap(({ flags: all, summary }) => all.map((flag) => described(flag, summary)))
  const values = Array.isArray(argument) ? argument.map((value) => described(value, '')) : []
  const files = argument === 'file' ? `[[ $PREFIX == -* ]] || { _files; return }; ` : ''
  return `    (${shellWord(placeOf(command.path))}) ${files}found=(${[...names, ...values, ...flags].join(' ')}) ;;`
}

/** Works with `source <(…)` after compinit, and as the file `_hsmlab` in a folder of `$fpath`. */
export const zshCompletion = (program: string, commands: ReadonlyArray<CompletedCommand>): string =>
  `#compdef ${program}
# Completion of ${program} for zsh. In ~/.zshrc, after compinit: source <(${program} completion zsh)
_${program}() {
  local at= before=\${words[CURRENT-1]} i
  local -a found
  if [[ $PREFIX == --*=* ]]; then before=\${PREFIX%%=*}; compset -P 1 '*='; fi
  for ((i = 2; i < CURRENT; i++)); do
    case "$at \${words[i]}" in
    (${placesOf(commands).map(shellWord).join('|')}) at+=" \${words[i]}" ;;
    esac
  done
  case "$at $before" in
${ofValues(commands).join('\n')}
  esac
  case "$at" in
${commands.map(ofCommand).join('\n')}
  esac
  _describe ${program} found
}
if [[ \${funcstack[1]} == _${program} ]]; then _${program} "$@"; else compdef _${program} ${program}; fi`
