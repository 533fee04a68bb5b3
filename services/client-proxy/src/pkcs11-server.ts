import { servePkcs11 } from '@hsmlab/pkcs11-server/p11-kit'
import type { ByteReceiver, ByteServer, Logger, Tracer } from '@hsmlab/ports'
import { callLog, errorLine } from './call-log.ts'
import type { ClientProxy } from './client-proxy.ts'
import type { RemoteProgram } from './settings-files.ts'

/**
 * Serves PKCS#11 programs on p11-kit's socket. A program gets the clusters and settings that apply when it calls C_Initialize. Its
 * requests are buffered until its log is open. `remote` is set for a program on the network.
 */
export const pkcs11Server =
  (proxy: ClientProxy, logger: Logger, tracer?: Tracer, remote?: RemoteProgram): ByteServer =>
  (connection) => {
    const waiting: Uint8Array[] = []
    let receiver: ByteReceiver | undefined
    let closed = false

    const open = async (): Promise<void> => {
      const log = await proxy.programLog()
      if (closed) return
      const programWatch = proxy.watchProgram()
      const own = {
        open: (settings: Uint8Array | undefined, isResumed: boolean) =>
          proxy.cryptoki({ log, remote, own: settings, isResumed, programWatch }),
        logLine: errorLine,
      }
      receiver = servePkcs11(
        proxy.uninitialized,
        logger,
        { tracer, callTracker: proxy.callTracker, watch: proxy.watch, resetId: proxy.resetId, programWatch },
        callLog(log),
        own,
      )(connection)
      for (const chunk of waiting.splice(0)) receiver.receive(chunk)
      connection.resume()
    }

    connection.pause()
    open().catch((cause: unknown) => {
      logger.log('error', 'a PKCS#11 program could not be served', { cause: String(cause) })
      connection.close()
    })
    return {
      receive: (chunk) => {
        if (receiver === undefined) waiting.push(chunk.slice())
        else receiver.receive(chunk)
      },
      closed: () => {
        closed = true
        receiver?.closed()
      },
    }
  }
