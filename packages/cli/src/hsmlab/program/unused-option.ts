import type { Command } from 'commander'

/** The options of an instance that have no effect without another one. The start itself checks the credentials for NATS. */
const NEEDS: Readonly<Record<string, string>> = {
  'client-address': 'client-subnet',
  'client-group': 'client-subnet',
  'client-account': 'client-subnet',
  'metrics-port': 'nats',
  'nats-monitor': 'nats',
}

/** Explains which option of an instance the others leave without effect. It may come from the command line or the settings file. */
export const unusedOption = (command: Command): string | undefined => {
  const valueOf = (name: string): unknown =>
    command.getOptionValue(command.options.find((option) => option.name() === name)?.attributeName() ?? '')
  const has = (name: string): boolean => [valueOf(name) ?? []].flat().length > 0
  const isTyped = (option: string): boolean => command.getOptionValueSource(option) === 'cli'
  const [name, needed] = Object.entries(NEEDS).find(([own, other]) => has(own) && !has(other)) ?? []
  if (name !== undefined) return `--${name} has no effect without --${needed}. Add that option, or remove --${name}.`
  // An option overrides a setting.
  return valueOf('no-console') === false && has('console-port') && (isTyped('consolePort') || !isTyped('console'))
    ? '--console-port has no effect with --no-console. Remove one of them.'
    : undefined
}
