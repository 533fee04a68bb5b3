import { until } from '../support/until.ts'
import { type CliLogin, dataOf, type Home, type Arguments } from '../support/instance.ts'

export type User = Readonly<{ username: string; role: string; locked: string; 'cluster-coverage': string }>

export const args = (line: string): Arguments => line.split(' ')

/** `cloudhsm-cli` for one user, in single-command mode. */
export const toolFor =
  ({ cloudhsmCli }: Home) =>
  (as?: CliLogin) =>
  async (line: string): Promise<Readonly<{ code: number; status: number | null; data: unknown }>> => {
    const result = await cloudhsmCli(as, ...args(line))
    const { error_code: code } = JSON.parse(result.stdout.toString()) as Readonly<{ error_code: number }>
    return { code, status: result.status, data: dataOf(result) }
  }

type HsmInfo = Readonly<Record<string, string>>

/** Resolves when the tool's service is connected to all three HSMs, which happens shortly after they start. */
export const allHsms = async (home: Home): Promise<ReadonlyArray<HsmInfo>> =>
  until(
    async () =>
      dataOf<Readonly<{ hsms: ReadonlyArray<HsmInfo> }>>(await home.cloudhsmCli(undefined, 'cluster', 'hsm-info')).hsms,
    (hsms) => hsms.length === 3,
  )
