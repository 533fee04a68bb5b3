/** The result for one promise. */
export type Finding = Readonly<{ verdict: 'held' | 'broken' | 'not checked'; found: string; isBlocked?: true }>

export const held = (found: string): Finding => ({ verdict: 'held', found })
export const broken = (found: string): Finding => ({ verdict: 'broken', found })
/** The run has no case of the promise. */
export const notChecked = (found: string): Finding => ({ verdict: 'not checked', found })
/** The run has cases of the promise, but a service that has the evidence could not be asked. */
export const blocked = (found: string): Finding => ({ verdict: 'not checked', found, isBlocked: true })
