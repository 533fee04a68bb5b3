import { httpCalls } from './operator/http-calls.ts'
import { awaitToken, takeToken } from './operator/token.ts'
import { openHistory } from './history/ask.ts'
import { startPage } from './start-page.tsx'

const start = async (): Promise<void> => {
  const token = await takeToken()
  awaitToken()
  startPage(httpCalls(token), openHistory({ token }))
}

void start()
