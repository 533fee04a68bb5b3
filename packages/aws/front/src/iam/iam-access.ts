import * as E from 'fp-ts/lib/Either.js'
import { isoTime } from '@hsmlab/base'
import type { Clock, HttpHead, HttpRequest, RequestSigner } from '@hsmlab/ports'
import type { Access, Caller, Credential } from '../access/access.ts'
import { INVALID_TOKEN, openSession } from '../access/open-session.ts'
import { type Authorization, readAuthorization } from '../access/read-authorization.ts'
import type { Sessions } from '../access/sessions.ts'
import { userIdOf } from '../access/user-id.ts'
import { type AwsError, awsError, type Refusal, refuse } from '../aws-error.ts'
import { type Directory, NOBODY, withFile } from './directory.ts'
import { occasionOf } from './global-values.ts'
import type { Iam } from './iam-file.ts'
import { PASS_ROLE, passRoleRefusal } from './pass-role.ts'
import { refusalOf } from './refusal-of.ts'
import { sessionRefusal } from './session-refusal.ts'
import { type Signer, signerOfKey, signerOfSession } from './signer.ts'

export type IamAccessEnv = Readonly<{ clock: Clock; sign: RequestSigner; sessions: Sessions }>

const SKEW_MINUTES = 5
const DATE = /^\d{8}T\d{6}Z$/

const invalidSignature = (why: string, reasonCode?: 'clock-skew'): Refusal =>
  E.left({ ...awsError('InvalidSignatureException', why), reasonCode })
const UNKNOWN = E.left(INVALID_TOKEN)
const MISMATCH =
  'The request signature we calculated does not match the signature you provided. Check your AWS Secret Access Key and signing method. Consult the service documentation for details.'

/** Formats a time as `20261124T060000Z`. These strings sort chronologically. */
const amzDate = (micros: number): string => isoTime(micros).replaceAll(/[-:]|\.\d+/g, '')

/** AWS tolerates five minutes of clock skew. */
const skewOf = (date: string, nowMicros: number): string | undefined => {
  const minutes = SKEW_MINUTES * 60_000_000
  const now = amzDate(nowMicros)
  const [oldest, newest] = [amzDate(nowMicros - minutes), amzDate(nowMicros + minutes)]
  if (date < oldest) return `Signature expired: ${date} is now earlier than ${oldest} (${now} - ${SKEW_MINUTES} min.)`
  if (date > newest) {
    return `Signature not yet current: ${date} is still later than ${newest} (${now} + ${SKEW_MINUTES} min.)`
  }
  return undefined
}

/** The signed headers with their values. Returns `undefined` if one is missing, or if a required header is not signed. */
const signedHeadersOf = (
  { headers }: HttpRequest,
  { signedHeaders }: Authorization,
): Readonly<Record<string, string>> | undefined => {
  const values = signedHeaders.map((name) => [name, headers[name]] as const)
  const isWhole = values.every(([, value]) => value !== undefined)
  const isBound = ['host', 'x-amz-date'].every((name) => signedHeaders.includes(name))
  return isWhole && isBound ? Object.fromEntries(values.map(([name, value]) => [name, value ?? ''])) : undefined
}

/** Verifies signatures and evaluates policies. Access keys come from the IAM file, or from `created`, the directory of the IAM API. */
export const iamAccess = ({ clock, sign, sessions }: IamAccessEnv, file: Iam, created: Directory = NOBODY): Access => {
  const directory = withFile(file, created)
  const verify = async (
    request: HttpRequest,
    signingName: string,
    authorization: Authorization,
    { accessKeyId, secretAccessKey, sessionToken }: Signer,
  ): Promise<E.Either<AwsError, void>> => {
    const date = request.headers['x-amz-date'] ?? ''
    const headers = signedHeadersOf(request, authorization)
    if (!DATE.test(date) || headers === undefined) {
      const why = "Authorization header requires that 'Host', 'X-Amz-Date' and all other signed headers are there."
      return refuse('IncompleteSignatureException', why)
    }
    if (request.headers['x-amz-security-token'] !== sessionToken) return UNKNOWN
    if (date.slice(0, 8) !== authorization.date) {
      return invalidSignature(
        'Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from HTTP',
      )
    }
    const { method, path, query, body } = request
    const { region, signature } = authorization
    const key = { accessKeyId, secretAccessKey }
    const signed = await sign({ method, path, query, headers, body, date, region, service: signingName, ...key })
    if (signed !== signature) return invalidSignature(MISMATCH)
    const skew = skewOf(date, clock.wallMicros())
    return skew === undefined ? E.right(undefined) : invalidSignature(skew, 'clock-skew')
  }

  const signerOf = ({ accessKeyId, sessionToken }: Omit<Credential, 'region'>): E.Either<AwsError, Signer> => {
    const session = openSession(sessions, { accessKeyId, sessionToken })
    if (E.isLeft(session)) return session
    const signer =
      session.right === undefined
        ? signerOfKey(directory.keyOf(accessKeyId))
        : signerOfSession(directory, { ...session.right, sessionToken })
    return signer === undefined ? UNKNOWN : E.right(signer)
  }

  const callerOf = (signer: Signer, region: string, head: HttpHead): Caller => {
    const { identity, grantor, policies, tags, session, accessKeyId, sessionToken } = signer
    const accountRegion = { account: identity.account, region }
    const occasion = occasionOf(head, clock.wallMicros())
    const isTemporary = sessionToken !== undefined
    const holder = {
      identity,
      grantor,
      policies,
      tags,
      session,
      isTemporary,
      userId: () => userIdOf(sessions, identity),
      sealMessage: (text: string) => sessions.sealMessage(identity.account, text),
    }
    const evaluate: Caller['refusalOf'] = (ask) => refusalOf(holder, accountRegion, occasion, ask)
    return {
      accountRegion,
      identity,
      directory,
      accessKeyId,
      isTemporary,
      issuedAtMicros: session?.issuedAtMicros,
      session,
      refusalOf: (ask) =>
        ask.action === PASS_ROLE ? passRoleRefusal(directory, accountRegion, ask, evaluate) : evaluate(ask),
      apiRefusal: (action) => sessionRefusal(signer, action),
      lookUpAgain: () => {
        const again = signerOf({ accessKeyId, sessionToken })
        return E.isLeft(again) ? undefined : callerOf(again.right, region, head)
      },
    }
  }

  return {
    holderOf: (credential, request) => {
      const signer = signerOf(credential)
      if (E.isLeft(signer)) return signer
      const { sessionToken, secretAccessKey } = signer.right
      if (credential.sessionToken !== sessionToken) return UNKNOWN
      return E.right({ caller: callerOf(signer.right, credential.region, request), secretAccessKey })
    },
    authenticate: async (request, signingName) => {
      const authorization = readAuthorization(request.headers['authorization'], signingName)
      if (E.isLeft(authorization)) return authorization
      const { accessKeyId, region } = authorization.right
      const signer = signerOf({ accessKeyId, sessionToken: request.headers['x-amz-security-token'] })
      if (E.isLeft(signer)) return signer
      const verified = await verify(request, signingName, authorization.right, signer.right)
      return E.isLeft(verified) ? verified : E.right(callerOf(signer.right, region, request))
    },
    isOpen: false,
    directory,
  }
}
