import { cborProtocol } from './cbor.ts'
import { jsonProtocol } from './json.ts'
import { type Protocol, statusOf } from './protocol.ts'
import { queryProtocol } from './query.ts'

/**
 * For services that migrated from the query protocol ("awsQueryCompatible", Smithy specification). The body of an error has its shape name,
 * and a header has the old query error code, which SDKs still expose.
 */
const compatible = (protocol: Protocol): Protocol => ({
  ...protocol,
  named: queryProtocol.named,
  refuse: (model, requestId, error) => {
    const status = statusOf(model, error)
    const [code = error.code] = Object.entries(model.shapes).find(([, shape]) => shape.error?.code === error.code) ?? []
    const response = protocol.refuse(model, requestId, { ...error, code, status })
    const queryError = `${error.code};${status < 500 ? 'Sender' : 'Receiver'}`
    return { ...response, headers: { ...response.headers, 'x-amzn-query-error': queryError } }
  },
})

export const compatibleJson = compatible(jsonProtocol)
export const compatibleCbor = compatible(cborProtocol)
