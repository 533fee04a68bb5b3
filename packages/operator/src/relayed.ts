import type { EventSink } from '@hsmlab/protocol/local'

/** Makes a call to another process, and passes on its events and its answer. */
export const relayed = async <Event, A>(
  { emit }: EventSink<Event>,
  call: (receive: (event: Event) => void) => Promise<A>,
): Promise<A> => {
  let emitting = Promise.resolve(true)
  const answer = await call((event) => {
    emitting = emitting.then((isWanted) => isWanted && emit(event))
  })
  await emitting
  return answer
}
