import { sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { withTerminal } from '../support/terminal.ts'

export const STORY = 'Follow a key through an outage'

/** The command that the README's first screen gives for the main use of this chapter. */
export const tableCommand = (chapter: string): string =>
  new RegExp(`\\| \`([^\`]+)\` +\\| \\[${chapter}\\]`).exec(read('README.md'))?.[1] ?? 'false'

/** Ids, times, and the two zones that may generate the key. */
export const VARYING =
  /(?:hsm|cluster)-[a-z2-7]{11}|0x\w{16}|us-east-1[ac]|^[\d:.-]{10,12}|[\d.]+(?= s:)|(?<=boot )\d+/g

const waitFor = (...texts: ReadonlyArray<string>): string =>
  texts.map((text) => `$ until hsmlab events 2>&1 | grep -q '${text}'; do sleep 0.5; done\n`).join('')

/** The story at the pace of a person, in a terminal. The controller and the operator notice the zone's return in any order. */
export const story = (): string =>
  withTerminal(
    sectionOf(read('README.md'), STORY)
      .replace('$ cloudhsm-cli key generate', (line) => waitFor('outage began', 'degraded') + line)
      .replace('$ hsmlab events', (line) => waitFor('from peer', 'outage ended', 'recovered') + line)
      .replaceAll(
        /^\S+ +(?:controller|OUTAGE +ended|FAULT .*healed).*\n/gm,
        (line) => `$ hsmlab events -n 10\n${line}$ hsmlab events -n 10\n`,
      ),
    'events',
    'replay',
    'backup',
  )
