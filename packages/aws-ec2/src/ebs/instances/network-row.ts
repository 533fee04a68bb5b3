import type { Call, Outcome } from '@hsmlab/aws-front'
import type { In, Name, Network, Out, Row } from '../ebs.ts'

/** An operation of the controller that instances have a say in. IAM is asked what the controller's row asks. */
export const networkRow = <Of extends Name>(
  { rows }: Network,
  name: Of,
  run: (input: In<Of>, call: Call) => Promise<Outcome<Out<Of>>> | Outcome<Out<Of>>,
): Row<Of> => ({ ...(rows[name] as Row<Of> | undefined), run })
