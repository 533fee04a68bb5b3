import { readFile, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import type { Home } from './instance.ts'
import { run } from './run.ts'
import { requireTool } from './tools.ts'

type SignedToken = { unsigned: string; signed: string }
type TokenFile = {
  tokens?: SignedToken[]
  token?: string
  signatures?: Array<Readonly<{ username: string; role: string; signature: string }>>
}

/** Users with a key pair outside the HSM. They sign token files with `openssl pkeyutl`, as AWS documents it. */
export type Approvers = Readonly<{
  /** Generates a key pair, and returns the path of the public key. */
  keyPair: (name: string) => Promise<string>
  /** Signs each token of the file for a user who wants to register or to log in. */
  signAll: (name: string, path: string) => Promise<void>
  /** Adds a signature by each named user to another user's token file. */
  approve: (path: string, role: string, ...names: ReadonlyArray<string>) => Promise<void>
}>

export const approversIn = (t: ExecutionContext, { folder, file }: Home): Approvers | undefined => {
  const path = requireTool(t, 'openssl')
  if (path === undefined) return undefined
  const openssl = async (...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(path, args, { cwd: folder })
    if (status !== 0) throw new Error(text)
  }
  const signature = async (name: string, digest: string): Promise<string> => {
    await writeFile(file('token.bin'), Buffer.from(digest, 'base64'))
    const key = ['-sign', '-inkey', `${name}.key`, '-pkeyopt', 'digest:sha256', '-keyform', 'PEM']
    await openssl('pkeyutl', ...key, '-in', 'token.bin', '-out', 'token.sig.bin')
    return (await readFile(file('token.sig.bin'))).toString('base64')
  }
  const change = async (tokenPath: string, sign: (token: TokenFile) => Promise<TokenFile>): Promise<void> => {
    const token = JSON.parse(await readFile(tokenPath, 'utf8')) as TokenFile
    await writeFile(tokenPath, JSON.stringify(await sign(token)))
  }
  return {
    keyPair: async (name) => {
      await openssl('genrsa', '-out', `${name}.key`, '2048')
      await openssl('rsa', '-in', `${name}.key`, '-outform', 'PEM', '-pubout', '-out', `${name}.pub`)
      return file(`${name}.pub`)
    },
    signAll: (name, tokenPath) =>
      change(tokenPath, async (token) => {
        const tokens: SignedToken[] = []
        for (const each of token.tokens ?? []) tokens.push({ ...each, signed: await signature(name, each.unsigned) })
        return { ...token, tokens }
      }),
    approve: (tokenPath, role, ...names) =>
      change(tokenPath, async (token) => {
        const signatures = [...(token.signatures ?? [])]
        for (const username of names) {
          signatures.push({ username, role, signature: await signature(username, token.token ?? '') })
        }
        return { ...token, signatures }
      }),
  }
}
