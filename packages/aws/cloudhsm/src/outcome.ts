import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import type { Controller, ControllerRefusal } from '@hsmlab/controller'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { Operations } from './model.ts'
import { describeRefusal } from './refusal.ts'

type OperationName = keyof Operations

/** An operation's handler. Its input was already validated against the model. */
export type OperationHandler<Name extends OperationName> = (
  controller: Controller,
  accountRegion: AccountRegion,
  input: Operations[Name]['input'],
) => Promise<Outcome<Operations[Name]['output']>>

export const invalid = (message: string): Refusal => refuse('CloudHsmInvalidRequestException', message)

/** Converts the controller's result to an API response or error. */
export const toApiOutcome = <A, Output>(
  result: E.Either<ControllerRefusal, A>,
  describe: (answer: A) => Output,
): Outcome<Output> => (E.isLeft(result) ? E.left(describeRefusal(result.left)) : E.right(describe(result.right)))
