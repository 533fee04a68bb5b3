import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { TestFn } from 'ava'
import { type Home, makeHome, startInstance, up } from '../support/instance.ts'
import { callJson, history } from './calls.ts'
import { sharedOwner } from '../support/shared-instance.ts'

export const remove = (path: string): Promise<void> => rm(path, { recursive: true })

/**
 * A description of the damage, a function that causes it, and the message that hsmlab must print. `older`: a copy of the folder from before
 * the last calls.
 */
type Damage = readonly [string, (folder: string, older: string) => Promise<unknown>, RegExp]

/** A stopped instance with calls from two runs. The last call is read-only, so no other log has a trace of it. */
export const shareIntact = (test: TestFn): (() => Promise<Home>) => {
  const owner = sharedOwner(test)
  const make = async (): Promise<Home> => {
    const first = await startInstance(owner, { permanent: true, args: ['--empty'] })
    await callJson(first.ready.endpoint, 'kms', 'CreateKey')
    await callJson(first.ready.endpoint, 'kms', 'ListAliases')
    await first.stop()
    await cp(join(first.data, 'cloudtrail-events'), first.file('older'), { recursive: true })
    const second = await up(owner, first, '--empty')
    await callJson(second.ready.endpoint, 'kms', 'ListKeys')
    await second.stop()
    return first
  }
  let intact: Promise<Home> | undefined
  return () => (intact ??= make())
}

/** Declares one test for each kind of damage. */
export const damageTests = (test: TestFn, intact: () => Promise<Home>, damages: ReadonlyArray<Damage>): void => {
  for (const [what, damage, message] of damages) {
    test.serial(`when the history ${what}, up, status and audit verify report the loss permanently`, async (t) => {
      const kept = await intact()
      const home = await makeHome(t)
      t.teardown(() => home.hsmlab('down'))
      await cp(kept.data, home.data, { recursive: true })
      await damage(join(home.data, 'cloudtrail-events'), kept.file('older'))
      const verify = async (): Promise<string> => {
        const { status, text } = await home.hsmlab('audit', 'verify')
        t.is(status, 4, text)
        t.regex(text, /^cloudtrail-events {2}NOT INTACT$/m)
        return text
      }
      await verify()
      t.regex((await home.hsmlab('up', '--detach', '--empty', '--port', '0', '--no-console')).text, message)
      t.regex((await home.hsmlab('status')).text, message)
      await home.hsmlab('down')
      t.regex(await verify(), message)

      const { ready } = await up(t, home, '--empty')
      await callJson(ready.endpoint, 'kms', 'CreateKey', { Description: 'later' })
      const [newest, ...older] = await history(ready.endpoint)
      t.like(newest, { requestParameters: { description: 'later' } })
      t.is(older.filter(({ eventName }) => eventName === 'CreateKey').length, 1)
      t.is((await home.status()).callsLost?.length, 1)
    })
  }
}
