export { type ServiceLink, type DialFailure, dialLink, type LinkServers } from './dial-link.ts'
export { fingerprintOf } from './link-options.ts'
export { type Link, listenForLinks } from './listen-for-links.ts'
export { clientOver, forwardSocket, servingLines, toSocket } from './streams.ts'
