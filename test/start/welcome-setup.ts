import type { Home, Owner, Arguments } from '../support/instance.ts'

/** Starts hsmlab in the background, and returns its output. */
export const start = async (t: Owner, home: Home, ...args: Arguments): Promise<string> => {
  t.teardown(() => home.hsmlab('down'))
  return (await home.hsmlab('up', '--detach', '--port', '0', ...args)).text
}

export const restart = async (t: Owner, home: Home, ...args: Arguments): Promise<string> => {
  await home.hsmlab('down')
  return start(t, home, ...args)
}
