import { signal } from '@preact/signals'
import { openHistory } from '../history/ask.ts'
import { startPage } from '../start-page.tsx'
import { setClock } from '../time.ts'
import { type Link, readLink, writeLink } from './link.ts'
import type { FromSimulation, ToSimulation } from './messages.ts'
import { Notice } from './notice.tsx'
import { portCalls } from './port-calls.ts'

/** The playground needs no server: a simulated cluster in a worker handles the page's calls. */

const read = readLink(location.search)
const link = signal<Link>(read.link)
const problems = signal(read.problems)
let nowMicros = 0

const simulation = new Worker(new URL('simulation.js', import.meta.url), { type: 'module', name: location.search })
const post = (message: ToSimulation, transfer: Transferable[] = []): void => simulation.postMessage(message, transfer)

/** Updates the URL with each action, so that sharing the URL reproduces the run. */
const change = (changed: Partial<Link>): void => {
  link.value = { ...link.value, ...changed }
  history.replaceState(null, '', writeLink(link.value) + location.hash)
}

if (location.search === '') change({})

simulation.addEventListener('message', ({ data }: MessageEvent<FromSimulation>) => {
  if ('nowMicros' in data) ({ nowMicros } = data)
  else if ('action' in data) change({ actions: [...link.value.actions, data.action] })
  else problems.value = [...problems.value, data.problem]
})

const setSpeed = (speed: number): void => {
  post({ speed })
  change({ speed })
}

const { port1, port2 } = new MessageChannel()
post({ gate: port1 }, [port1])
setClock(() => nowMicros)
startPage(
  portCalls(simulation),
  openHistory({ gate: port2 }),
  <Notice link={link} problems={problems} setSpeed={setSpeed} />,
)
