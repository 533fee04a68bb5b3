import type { Problem } from '@hsmlab/operator-api'

/** A problem that ends a command before its action. */
export class CommandRefused extends Error {
  readonly problem: Problem

  constructor(problem: Problem) {
    super(problem.message)
    this.problem = problem
  }
}
