import { until } from '../support/until.ts'
import { type As, dataOf, type Home, type Arguments } from '../support/instance.ts'

export type User = Readonly<{ username: string; role: string; locked: string; 'cluster-coverage': string }>

export const args = (line: string): Arguments => line.split(' ')

/** `cloudhsm-cli` for one user, in single-command mode. */
export const toolFor =
  ({ cloudhsmCli }: Home) =>
  (as?: As) =>
  async (line: string): Promise<Readonly<{ code: number; status: number | null; data: unknown }>> => {
    const ran = await cloudhsmCli(as, ...args(line))
    const { error_code: code } = JSON.parse(ran.stdout.toString()) as Readonly<{ error_code: number }>
    return { code, status: ran.status, data: dataOf(ran) }
  }

type HsmInfo = Readonly<Record<string, string>>

/** Resolves when the tool's service is connected to all three HSMs, which happens shortly after they start. */
export const allHsms = async (home: Home): Promise<ReadonlyArray<HsmInfo>> =>
  until(
    async () =>
      dataOf<Readonly<{ hsms: ReadonlyArray<HsmInfo> }>>(await home.cloudhsmCli(undefined, 'cluster', 'hsm-info')).hsms,
    (hsms) => hsms.length === 3,
  )
