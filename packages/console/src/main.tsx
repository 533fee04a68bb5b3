import { openDoor } from './door/door.ts'
import { awaitToken, takeToken } from './door/token.ts'
import { openHistory } from './history/ask.ts'
import { startPage } from './start-page.tsx'

const token = takeToken()
awaitToken()
startPage(openDoor(token), openHistory({ token }))
