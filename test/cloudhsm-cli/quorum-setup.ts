import type { ExecutionContext } from 'ava'
import { type Approvers, approversIn } from '../support/approvers.ts'
import { type Instance, startInstance } from '../support/instance.ts'
import { type Envelope, openPrompt, type Prompt } from '../support/prompt.ts'

type Bench = Readonly<{ instance: Instance; people: Approvers; prompt: Prompt }>

export const onBench = (body: (t: ExecutionContext, bench: Bench) => Promise<void>) => async (t: ExecutionContext) => {
  const instance = await startInstance(t)
  const people = approversIn(t, instance)
  const prompt = await openPrompt(t, instance)
  if (people === undefined || prompt === undefined) return
  await body(t, { instance, people, prompt })
  await prompt.quit()
}

export const done = (data: unknown): Envelope => ({ error_code: 0, data })
export const refused = (data: string): Envelope => ({ error_code: 1, data })
export const REQUIRED = refused('Quorum approval is required for this operation')

export const newPassword = (password: string) =>
  [
    ['Enter password: ', password],
    ['Confirm password: ', password],
  ] as const

export const login = ({ run }: Prompt, username: string, role = 'admin', password = 'password1') =>
  run(`login --username ${username} --role ${role}`, ['Enter password: ', password])

/** Generates and registers a key pair for the logged-in user: the first half of AWS's setup. */
export const registerKey = async (
  t: ExecutionContext,
  { instance, people, prompt }: Bench,
  username: string,
  role: string,
) => {
  const publicKey = await people.keyPair(username)
  const token = instance.file(`${username}.registration`)
  const generated = await prompt.run(`quorum token-sign generate --service registration --token ${token}`)
  t.deepEqual(generated, done({ filepath: token, path: token }))
  await people.signAll(username, token)
  const registered = await prompt.run(
    `user change-quorum token-sign register --public-key ${publicKey} --signed-token ${token}`,
  )
  t.deepEqual(registered, done({ username, role }))
}
