import type { Call, Outcome } from '@hsmlab/aws-front'
import type { In, Name, Network, Out, Row } from '../ebs.ts'

/** Wraps a controller operation that also depends on instances. It needs the same permissions as the controller's row. */
export const networkRow = <Of extends Name>(
  { rows }: Network,
  name: Of,
  run: (input: In<Of>, call: Call) => Promise<Outcome<Out<Of>>> | Outcome<Out<Of>>,
): Row<Of> => ({ ...(rows[name] as Row<Of> | undefined), run })
