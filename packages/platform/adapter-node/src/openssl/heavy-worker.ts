import { type MessagePort, parentPort } from 'node:worker_threads'
import { type HeavyJob, type HeavyReply, runHeavyJob } from './heavy-job.ts'

const reply = (port: MessagePort, message: HeavyReply): void => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
  port.postMessage(message)
}

/** The main loop of a worker thread: reports that it is ready, then returns the result of each job in order. */
const serve = (port: MessagePort): void => {
  port.on('message', (job: HeavyJob) => reply(port, runHeavyJob(job)))
  reply(port, 'ready')
}

if (parentPort !== null) serve(parentPort)
