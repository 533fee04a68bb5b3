import { leaveOut } from '@hsmlab/ports/programs'
import type { ExecutionContext } from 'ava'
import { ownNetwork } from '../support/own-network.ts'
import { followSection } from '../support/page.ts'
import { startInstance, type Arguments } from '../support/instance.ts'
import { read } from '../support/repository.ts'
import { APPLICATIONS, findTool, hasTools, type ToolName, toolOf } from '../support/tools.ts'

const RECIPE_MILLIS_MAX = 300_000

/** A section of a page in docs/recipes. */
export type Recipe = Readonly<{
  page: string
  heading: string
  /** Programs that `scripts/install-test-tools` installs only with `--long`. */
  applications: ReadonlyArray<ToolName>
  /** The other programs that the section and the checks use. */
  tools?: ReadonlyArray<ToolName>
  /** A shell command that stops processes that have left the shell's process group. */
  cleanUp?: string
  /** Runs without `--strict`. The section must name the rule that it turns off, and say why the program would fail on AWS. */
  failsOnAws?: boolean
  /** As in `PageOptions`. */
  checks?: string
}>

/** Checks the kernel's count of unroutable connections and packets. Here that is all traffic except loopback. */
const NO_OTHER_HOST = `
$ unrouted() { awk '$1 == "Ip:" { for (i = 2; i <= NF; i++) if (name[i] == "OutNoRoutes") print $i; else name[i] = $i }' /proc/net/snmp; }
$ echo "tries to reach another host: $(unrouted)"
tries to reach another host: 0`

/** The hsmlab start options that a section gives. */
const optionsOf = (path: string, heading: string): Arguments => {
  const section =
    read(path)
      .split('\n## ')
      .find((text) => text.startsWith(`${heading}\n`)) ?? ''
  return /`hsmlab up --detach ([^`]+)`/.exec(section)?.[1]?.split(' ') ?? []
}

/**
 * Runs a recipe and then its checks against a dedicated hsmlab instance. Both run in a loopback-only network, so the recipe's ports are
 * free and no program can reach another host. Any attempt to do so fails the test.
 */
export const followRecipe = async (
  t: ExecutionContext,
  { page, heading, applications, tools = [], cleanUp = '', checks = '', failsOnAws = false }: Recipe,
): Promise<void> => {
  const missing = applications.find((name) => findTool(name) === undefined)
  if (missing !== undefined) {
    return leaveOut(t, `${missing} is not installed: run scripts/install-test-tools --long as root`, true)
  }
  if (!hasTools(t, 'root', 'busybox', ...tools)) return
  const path = `docs/recipes/${page}.md`
  const enter = await ownNetwork(t, toolOf(t, 'busybox'))
  const instance = await startInstance(t, {
    permanent: true,
    enter,
    args: [...(failsOnAws ? [] : ['--strict']), ...optionsOf(path, heading)],
  })
  const preparation = [
    `export HOME=$PWD PATH='${APPLICATIONS}':"$PATH":/usr/sbin`,
    tools.includes('aws') ? `aws() { command '${toolOf(t, 'aws')}' "$@"; }` : '',
    `trap '${cleanUp}' EXIT`,
  ].join('\n')
  await followSection(t, instance, path, heading, {
    enter,
    preparation,
    checks: `${checks}${NO_OTHER_HOST}`,
    millisMax: RECIPE_MILLIS_MAX,
  })
}
