import { canonicalJson, parseJson, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { Bus } from '@hsmlab/ports'

const withCertificate = (hello: Uint8Array, clusterCertificate: string): Uint8Array => {
  const parsed = parseJson(utf8Text(hello))
  return typeof parsed === 'object' && parsed !== null
    ? utf8Bytes(canonicalJson({ ...parsed, clusterCertificate }))
    : hello
}

/** The bus of an HSM that shows clients a foreign certificate while `disguised` is true. */
export const disguisedBus = (bus: Bus, disguised: () => boolean, foreignCertificate: () => string): Bus => {
  const disguise = (hello: Uint8Array): Uint8Array =>
    disguised() ? withCertificate(hello, foreignCertificate()) : hello
  return {
    ...bus,
    serve: (at, answer) =>
      bus.serve(at, at.endsWith('.hello') ? async (message) => disguise(await answer(message)) : answer),
  }
}
