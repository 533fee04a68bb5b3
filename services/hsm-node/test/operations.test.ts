import test from 'ava'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CommandId, KeyHandle, Username } from '@hsmlab/domain'
import { CKM, CKR, nameOf, NO_PARAMETER } from '@hsmlab/pkcs11'
import {
  bodiesOf,
  NO_MECHANISM,
  OPERATION,
  OPERATION_NAMES,
  type OperationName,
  OPERATIONS,
  type RequestOf,
} from '@hsmlab/protocol'
import { realCluster } from './real-cluster.ts'
import { freshId, rawChannel } from './raw-channel.ts'

type Requests = { readonly [Name in OperationName]?: RequestOf<Name> }

/** A well-formed request for each operation that needs a login. `handle`: a token key of `user1`. */
const requests = (handle: KeyHandle, commandId: CommandId): Requests => {
  const crypto = {
    handle,
    mechanism: { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER },
    input: utf8Bytes('message'),
    signature: new Uint8Array(64),
  }
  const account = { commandId, role: 'crypto-user', username: 'user2' as Username } as const
  const generation = { commandId, tag: 0, sharedWith: [], template: { CKA_TOKEN: true, CKA_VALUE_LEN: 32 } }
  const created = {
    ...generation,
    by: 'import',
    handle: 0,
    mechanism: NO_MECHANISM,
    value: new Uint8Array(32),
  } as const
  const approvalData = toBase64(utf8Bytes('approval'))
  const signature = toBase64(new Uint8Array(256))
  return {
    sign: crypto,
    verify: crypto,
    encrypt: crypto,
    decrypt: crypto,
    random: 16,
    generateKey: { ...generation, mechanism: CKM.CKM_AES_KEY_GEN },
    generateKeyPair: {
      commandId,
      tag: 0,
      mechanism: CKM.CKM_EC_KEY_PAIR_GEN,
      sharedWith: [],
      publicTemplate: { CKA_TOKEN: true },
      privateTemplate: { CKA_TOKEN: true },
    },
    createKey: created,
    wrapKey: { handle, wrappingHandle: handle, mechanism: NO_MECHANISM },
    keyDigest: {},
    extractKey: { handle },
    changeKey: { commandId, handle, change: { token: true } },
    logout: {},
    createUser: { ...account, password: utf8Bytes('password2') },
    deleteUser: account,
    extractUser: account,
    setQuorumValue: { commandId, service: 'user', value: 2 },
    setTokenTimeouts: { commandId, generated: 60 },
    issueToken: { service: 'user', key: 0 },
    approveToken: { approvalData, signatures: [{ username: 'admin' as Username, signature }] },
    listTokens: {},
    deleteTokens: { scope: 'user' },
    mtlsPolicy: {},
    registerTrustAnchor: { commandId, certificate: 'certificate' },
    deregisterTrustAnchor: { commandId, reference: 1 },
    setMtlsLevel: { commandId, level: 'cluster' },
  }
}

/** These operations validate a record or a signature before they check the login. Other tests cover their refusals. */
const VALIDATED_BEFORE_LOGIN: ReadonlyArray<OperationName> = ['insertKey', 'adoptKey', 'adoptUser', 'registerQuorumKey']

test('an HSM refuses each operation on a session that lacks the required login', async (t) => {
  const cluster = await realCluster()
  const raw = await rawChannel(cluster, 0)
  const owner = await raw.loggedIn()
  const { privateKey } = await raw.makePair(owner)
  const ask = async (name: OperationName, session: number): Promise<string> => {
    const request = requests(privateKey.handle, freshId())[name]
    if (request === undefined) throw new Error(`the test has no request for ${name}`)
    const { ckr } = await cluster.settled(
      raw.post(OPERATION[name], session, bodiesOf(name).request.encode(request as RequestOf<typeof name>)),
    )
    return nameOf(CKR, ckr)
  }
  const withLogin = OPERATION_NAMES.filter((name) => !['anybody', 'session'].includes(OPERATIONS[name].asker))
  const [nobody, admin] = [await raw.openSession(), await raw.loggedIn('admin', 'admin')]
  for (const name of withLogin.filter((each) => !VALIDATED_BEFORE_LOGIN.includes(each))) {
    const { asker } = OPERATIONS[name]
    t.is(await ask(name, nobody), 'CKR_USER_NOT_LOGGED_IN', `nobody: ${name}`)
    if (asker === 'crypto-user') t.is(await ask(name, admin), 'CKR_USER_NOT_LOGGED_IN', `admin: ${name}`)
    if (asker === 'admin') t.is(await ask(name, owner), 'CKR_USER_NOT_LOGGED_IN', `crypto user: ${name}`)
  }
  await cluster.close()
})
