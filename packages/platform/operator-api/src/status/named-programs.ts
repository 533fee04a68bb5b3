import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { FailedComponent } from '../calls/call-needs.ts'

/** Whether a new process of a program would be admitted, and could use its keys. `unknown`: that could not be checked. */
/** `component` is that of a `Refusal`. */
const Restart = struct(
  { verdict: t.keyof({ yes: null, no: null, unknown: null }) },
  { cause: t.string, fix: t.string, component: FailedComponent },
)
export type Restart = t.TypeOf<typeof Restart>

const COUNTED = {
  name: t.string,
  /** The client SDK, as in the name of its configure tool. */
  client: t.keyof({ pkcs11: null, cli: null, jce: null, dyn: null, 'openssl-provider': null, ksp: null }),
  users: t.readonlyArray(t.string),
  connected: t.number,
  calls: t.number,
  /** See `isFailure`. */
  failed: t.number,
}

/** All processes with one name and client SDK. */
export const NamedProgram = t.strict({ ...COUNTED, restart: Restart })
export type NamedProgram = t.TypeOf<typeof NamedProgram>

/** A cluster as a new process would find it. The operator adds which HSMs hold the keys. */
const ClusterAtStart = t.strict({
  clusterId: t.string,
  reachable: t.readonlyArray(HsmIdCodec),
  /** More HSMs may become reachable within a moment. */
  isConnecting: t.boolean,
  holdersNeeded: t.number,
  createsKeys: t.boolean,
  keys: t.readonlyArray(t.strict({ handle: t.number, label: t.string })),
  availabilityFix: t.string,
})
export type ClusterAtStart = t.TypeOf<typeof ClusterAtStart>

/** A client proxy's report. Both lists cover every variant of the program's settings. */
export const ProxyProgram = t.strict({
  ...COUNTED,
  obstacles: t.readonlyArray(Restart),
  clusters: t.readonlyArray(ClusterAtStart),
})
export type ProxyProgram = t.TypeOf<typeof ProxyProgram>

/** The AWS calls with one caller and name. See `awsProgramName`. `caller` is missing if the calls were not authenticated. */
export const AwsProgram = struct(
  { name: t.string, calls: t.number, failed: t.number },
  { caller: t.string, lastFailure: t.strict({ call: t.string, code: t.string }) },
)
export type AwsProgram = t.TypeOf<typeof AwsProgram>
