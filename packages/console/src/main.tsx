import { httpCalls } from './operator/http-calls.ts'
import { awaitToken, takeToken } from './operator/token.ts'
import { openHistory } from './history/ask.ts'
import { startPage } from './start-page.tsx'

void takeToken().then((token) => {
  awaitToken()
  startPage(httpCalls(token), openHistory({ token }))
})
