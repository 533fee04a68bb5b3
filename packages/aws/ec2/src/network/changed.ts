import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { Networks, NetworkRequest } from '@hsmlab/domain/cluster'
import type { Ec2Call } from './ec2-call.ts'
import { describeNetworkRefusal } from './ec2-error.ts'

/** Sends a change to the controller, and builds the response from the changed networks with `view`. */
export const changeNetwork = async <Output>(
  { controller, accountRegion }: Ec2Call,
  request: NetworkRequest,
  view: (networks: Networks) => Output,
): Promise<Outcome<Output>> => {
  const done = await controller.changeNetwork(accountRegion, request)
  return E.isLeft(done) ? E.left(describeNetworkRefusal(done.left)) : E.right(view(done.right))
}

export const RETURN = { Return: true }
export const returnTrue = (): typeof RETURN => RETURN

export const viewIfFound = <A, View>(item: A | undefined, view: (item: A) => View): View | undefined =>
  item === undefined ? undefined : view(item)
