import * as E from 'fp-ts/lib/Either.js'
import { type Controller, DEFAULT_CONTROLLER_SETTINGS, openController } from '@hsmlab/controller'
import type { Ed25519KeyPair, X25519KeyPair } from '@hsmlab/crypto'
import { allClusters, type Cluster, type AccountRegion } from '@hsmlab/domain/cluster'
import type { AvailabilityZone } from '@hsmlab/domain'
import { sleep } from '@hsmlab/ports'
import { type DiskFaults, type DiskImage, type SeededDisk, seededDisk, WRITE_FAILURES } from '../disk/seeded-disk.ts'
import { rngFrom, numbersFrom } from '../random/rng.ts'
import { CONTROL_ZONE } from './places.ts'
import { mortalDisk, type Process, startProcess } from './process.ts'
import type { World } from './world.ts'

/** Account and Region of the cluster. */
export const CUSTOMER: AccountRegion = { account: '000000000000', region: 'us-east-1' }

/** A dead controller is restarted after this time. The start fails while another process has the log open. */
const RETRY_MILLIS = 50

/** Shorter times than hsmlab's defaults, because a history lasts only seconds. */
const SETTINGS = {
  ...DEFAULT_CONTROLLER_SETTINGS,
  giveUpMillis: 5000,
  retryMillis: { ...DEFAULT_CONTROLLER_SETTINGS.retryMillis, most: 1000 },
}

/** Faster polling, for histories in which an HSM is replaced after one second without a response. */
const FAST_POLLS = { pollMillis: 100, describeMillis: 150, silenceMillis: 200 }

export type ControllerKeys = Readonly<{
  /** The key pair for the channel to the hsm-nodes. */
  channel: X25519KeyPair
  /** Signs memberships. */
  signing: Ed25519KeyPair
}>

export type ControllerOptions = Readonly<{
  keys: ControllerKeys
  /** Raw X25519 public key of each hsm-node. */
  hsmNodes: ReadonlyMap<AvailabilityZone, Uint8Array>
  /** Content of its disks; default: empty. */
  image: ControllerImage | undefined
  /** An HSM is replaced when it has been unresponsive for this many milliseconds. Default: never. */
  replaceAfterMillis: number | undefined
}>

/** Content of the controller's disks: its log, and backups. */
export type ControllerImage = Readonly<{ log: DiskImage; vault: DiskImage }>

/** The machine of the controller. */
export interface ControllerMachine {
  /** The controller, or `undefined` if it is not running or has not opened its log yet. */
  readonly controller: () => Controller | undefined
  /** The cluster's state in the durable log, or its last known state while the controller is dead. */
  readonly cluster: () => Cluster | undefined
  readonly start: () => void
  readonly killProcess: () => void
  readonly losePower: () => void
  readonly pause: () => () => void
  /** Keeps starting a second controller on the same log. Returns a function that stops these attempts. */
  readonly startSecond: () => () => void
  /** How often a second controller was refused. */
  readonly refusedSecondControllers: () => number
  readonly setFaults: (faults: Partial<DiskFaults>) => void
  readonly failNext: SeededDisk['failNext']
  /** The disks of the log and of the backups. */
  readonly disks: () => readonly [log: SeededDisk, vault: SeededDisk]
  readonly image: () => ControllerImage
}

export const newControllerMachine = (
  world: World,
  { keys, hsmNodes, image, replaceAfterMillis }: ControllerOptions,
  findings: (what: string) => void,
): ControllerMachine => {
  const newDisk = (name: string): SeededDisk => {
    const rng = rngFrom(`${world.seed}/disk/${name}/time`)
    const wait = (): Promise<void> => sleep(world.clock, rng.between(0.1, 1))
    return seededDisk({ random: numbersFrom(`${world.seed}/disk/${name}`), wait })
  }
  const settings = replaceAfterMillis === undefined ? SETTINGS : { ...SETTINGS, ...FAST_POLLS, replaceAfterMillis }
  const log = newDisk('controller')
  const vault = newDisk('vault')
  if (image !== undefined) {
    log.restore(image.log)
    vault.restore(image.vault)
  }
  let incarnation = 0
  let seconds = 0
  let refused = 0
  let process: Process | undefined
  let controller: Controller | undefined
  let seen: Readonly<{ cluster: Cluster | undefined; position: number }> = { cluster: undefined, position: 0 }

  const open = (running: Process, create: boolean) =>
    openController(
      {
        bus: running.bus,
        clock: running.clock,
        random: running.random,
        engine: running.engine,
        logger: running.logger,
        certificates: world.certificates,
        disk: mortalDisk(log, running),
        vault: mortalDisk(vault, running),
      },
      {
        signingKey: keys.signing,
        controllerKey: keys.channel,
        hsmNodes,
        logMacKey: new Uint8Array(32).fill(6),
        create,
        settings,
      },
    )

  const look = (): void => {
    const state = controller?.state()
    if (state !== undefined) seen = { cluster: allClusters(state.plane)[0], position: state.position }
  }

  const boot = async (running: Process): Promise<void> => {
    while (running.isAlive()) {
      const opened = await open(running, image === undefined && seen.position === 0)
      if (!running.isAlive()) return
      if (E.isRight(opened)) {
        const { position } = opened.right.state()
        if (position < seen.position) findings(`the controller's log has ${position} of ${seen.position} records`)
        controller = opened.right
        look()
        controller.onChange(look)
        controller.onStopped(() => findings("the controller's log takes no more records"))
        return
      }
      await sleep(running.clock, RETRY_MILLIS)
    }
  }

  const die = (stop: (disk: SeededDisk) => void): void => {
    look()
    process?.kill()
    process = undefined
    controller = undefined
    stop(log)
    stop(vault)
  }

  /** After a failed write, the controller closes and reopens its log. A second controller may open it in between. */
  const wasReopened = (): boolean => WRITE_FAILURES.some((fault) => fault in log.faultCounts())

  /** While the first controller has its log open, the second one must be refused. */
  const trySecond = async (second: Process, isOver: () => boolean): Promise<void> => {
    while (!isOver()) {
      const first = controller
      if (first !== undefined) {
        const opened = await open(second, false)
        if (E.isRight(opened)) {
          await opened.right.close()
          if (controller === first && !wasReopened()) findings('a second controller has opened the log of the first')
        } else if (opened.left._tag === 'StoreLocked') refused += 1
      }
      await sleep(second.clock, RETRY_MILLIS)
    }
    second.kill()
  }

  return {
    controller: () => controller,
    cluster: () => seen.cluster,
    start: () => {
      if (process !== undefined) return
      incarnation += 1
      process = startProcess(world, 'controller', CONTROL_ZONE, { incarnation, wallShiftMicros: () => 0 })
      void boot(process)
    },
    killProcess: () => die((disk) => disk.killProcess()),
    losePower: () => die((disk) => disk.losePower()),
    pause: () => process?.pause() ?? (() => undefined),
    startSecond: () => {
      seconds += 1
      const name = `second controller ${seconds}`
      const second = startProcess(world, name, CONTROL_ZONE, { incarnation: 1, wallShiftMicros: () => 0 })
      let isOver = false
      void trySecond(second, () => isOver)
      return () => {
        isOver = true
      }
    },
    refusedSecondControllers: () => refused,
    setFaults: log.setFaults,
    failNext: log.failNext,
    disks: () => [log, vault],
    image: () => ({ log: log.image(), vault: vault.image() }),
  }
}
