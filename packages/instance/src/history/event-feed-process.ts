/** The program that answers the operator's requests for pages of events. Its argument is the data folder. */

import { eventFeed, followedInstance } from '@hsmlab/audit'
import { lowerPriority } from './lower-priority.ts'
import type { FeedReply, FeedRequest } from './messages.ts'

const [dataDirectory = ''] = process.argv.slice(2)
const readPage = eventFeed(() => followedInstance(dataDirectory))

lowerPriority()
process.once('disconnect', () => process.exit())
process.on('message', ({ id, query }: FeedRequest) => {
  void readPage(query).then((page) => process.send?.({ id, page } satisfies FeedReply))
})
