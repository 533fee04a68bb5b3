import { buildPlayground, PLAYGROUND } from './playground.mjs'

await buildPlayground()
console.log(`hsmlab: the playground is in ${PLAYGROUND}. Any web server can serve it.`)
