/// <reference lib="webworker" />
import { sleep } from '@hsmlab/ports'
import { readImage } from '@hsmlab/simulation/cluster'
import { browserClock, browserGround } from './browser-ground.ts'
import { readLink } from './link.ts'
import type { FromSimulation, ToSimulation } from './messages.ts'
import { servePort } from './port-calls.ts'
import { openRegion } from './region.ts'

/** This worker runs the simulated cluster and serves the page's calls. The worker's name carries the link. */

/** The longest time that the simulation runs before it pauses to serve calls. */
const SLICE_MILLIS = 50
const FRAME_MILLIS = 16
/** The maximum backlog of time that a slow machine or a hidden tab may catch up on. */
const BEHIND_MILLIS_MAX = 3000

const openedAt = performance.now()
const { link } = readLink(self.name)
let { speed } = link

const post = (message: FromSimulation): void => postMessage(message)

const open = async () => {
  const image = await fetch(new URL('cluster.json', import.meta.url))
  return openRegion({
    ground: browserGround(),
    image: readImage(await image.text()),
    link,
    onAction: (action) => post({ action }),
    onProblem: (problem) => post({ problem }),
    wallClock: browserClock,
  })
}
const region = open()

const run = async (): Promise<never> => {
  const { advanceTo, nowMillis, nowMicros } = await region
  let lookedAt = openedAt
  // The simulated time that should have passed since the page was opened.
  let due = 0
  for (;;) {
    const now = performance.now()
    due = Math.min(due + (now - lookedAt) * speed, nowMillis() + BEHIND_MILLIS_MAX * speed)
    lookedAt = now
    const next = Math.min(Math.floor(due), nowMillis() + SLICE_MILLIS)
    await advanceTo(next)
    post({ nowMicros: nowMicros() })
    if (next === Math.floor(due)) await sleep(browserClock, FRAME_MILLIS)
  }
}

const answer = async (port: MessagePort): Promise<void> => servePort((await region).handlers, port)

addEventListener('message', ({ data }: MessageEvent<ToSimulation>) => {
  if ('speed' in data) ({ speed } = data)
  else if ('call' in data) void answer(data.call)
  else {
    data.gate.addEventListener('message', (requested: MessageEvent<Readonly<{ call: MessagePort }>>) => {
      void answer(requested.data.call)
    })
    data.gate.start()
  }
})
run().catch((cause: unknown) => post({ problem: `The simulation has stopped. ${String(cause)}` }))
