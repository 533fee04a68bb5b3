import test from 'ava'
import { allow, arnOf, credentialsOf, memoryIdentity } from './support/memory-identity.ts'

/** Issued by `openSessions` of 0.3.0 for one hour, with the key and start time of `memoryIdentity`. Never generate them again. */
const TOKENS = {
  role: {
    accessKeyId: 'ASIARTX3GSDS3PFSH3HD',
    sessionToken:
      'aHNtbGFiLXNlc3Npb246guN1wYqh835g6Pli1qMKch88BvSzzlm10s/3AsQk9B19lym8qn9FtbHiXtoXYOHddpD3rvqld5YzuAEJNhHCD8s6HL0JzVA+J27Wg+kKcgijibGVw2mWlMRhy4B2Gg5G26VgK75o5mgmZgesFUHZOwLoTUrqHFgXq2P6A5wMDR/fpiZzzo28v7bgatBfhRUMJ5tJYQ884rk0XwClsStjhA3rwG27YWVBB5TINEwMJHxi0Dha9JRLsEPCw8DwonQdCNTeckTzArYCuvfgBFp5QhBcm25pbf15AM1Z89ebusTAtzpyaqIw7tnHabeuroAxrrCz1QLygGaNi3dgnO8uG47iRRlRhJnQtBwvv6JMn/NWzaMCNEvgZB1Rf0QS63HV1qmrn9S2ZaKXoiKbbWKQKbi68uDDZlX2lhumfvR2h9sM4+U6Xp1V3W6rL2y4MaMb/XZtNqFZpFdRIxV2pQ5rq2QAfXHSVpoEItsc1T8pHGbINT42owZ2',
  },
  user: {
    accessKeyId: 'ASIARTX3GSDSWZIEMI6N',
    sessionToken:
      'aHNtbGFiLXNlc3Npb246E40vIg5ZaU2EtsawQ8QpjCQ50hYDdNYA3cSZIV8PYaJic0BH4vz9vSiYVEj0j6XeWhNPQa8fm8vjdb8qHedbYQIibOvQlpQFsP56HfrtQODEPGXtgwrJ1/E3iYZVcC//Lj29Ravd8IBYuH8Culo7OaR5XoIu1f2M15Cs3Rbk7CWh53NQMUkhNToG1wN0+i+6Qim1twh47YprVofK7a/jah/OvF4ypUSyjnYx3eFuQfcJjVwcCHDKw48/YG5vORprzcjZhdv8rngtRfoPQBNbhdEtC/4kki5ywpCvt50+9rQBnwWjnJ10gZzYiktjSfFdkY3B03Yo+KGcNlD7Yu4iiuz4yhjy2bQ=',
  },
  federated: {
    accessKeyId: 'ASIARTX3GSDSXZR2KTWN',
    sessionToken:
      'aHNtbGFiLXNlc3Npb246WBHetiuek+rNxlw8b1hyW/5sb2IMjn8CJXFpX26fqKEba92ROhujvsRYgAJfIligDsd7/5HRf0XYgL7EPR0KV5Nrf60vZgMh9gPQM9toQNeYTLra0y3a7JaTQKgcLRvoTb4PNrxwfYTl0R0LSP2SL9keRKaU/j3mx832iqhjvrvO4tbd8JlcHR0GnJGlh6P0Em55RiRfL/qd3jhtmWZc7D8V0rBClsJ4w0Aozs8O0lR/eRcviI3q4VtvrWylb+6PhMoPO5ovlkXX8Y323Kl2x7yqgsBbrcHMryQy9pygHwzvHbDOKLVZ+T5CDn/Hd49BxUAgCvb1o1DSXmSehrFeaoSZy2oecb276F0DbUYdkYzeRGQx0bXDaxPBN+Hk9IlUzhbGeXhcpQzSeRjr1nTYGcuxruiZAmzxKJPNQ/rM9DYga7NL6FrowUv1DEKHiA==',
  },
}

test('a role session of 0.3.0 keeps its tag, source identity and MFA, and passes them on', async (t) => {
  const Condition = {
    StringEquals: { 'aws:PrincipalTag/team': 'red', 'aws:SourceIdentity': 'ann' },
    NumericEquals: { 'aws:MultiFactorAuthAge': 60 },
  }
  const app = { policies: [{ Statement: { ...allow('*'), Condition } }] }
  const { clientsFor, advanceSeconds } = await memoryIdentity(t, { roles: { app } })
  advanceSeconds(60)
  const { Credentials } = await clientsFor(TOKENS.role).sts.call('AssumeRole', {
    RoleArn: arnOf('role/app'),
    RoleSessionName: 'next',
  })
  t.is(await clientsFor(credentialsOf(Credentials)).iam.refusal('ListUsers', {}), 'accepted')
})

for (const [kind, arn] of [
  ['user', /:user\/admin$/],
  ['federated', /:federated-user\/guest$/],
] as const) {
  test(`a ${kind} session of 0.3.0 works until it expires, and cannot call IAM`, async (t) => {
    const { clientsFor, advanceSeconds } = await memoryIdentity(t, {})
    const { sts, iam } = clientsFor(TOKENS[kind])
    t.regex((await sts.call('GetCallerIdentity', {})).Arn ?? '', arn)
    t.regex(await iam.refusal('ListUsers', {}), /^InvalidClientTokenId/)
    advanceSeconds(3600)
    t.regex(await sts.refusal('GetCallerIdentity', {}), /^ExpiredToken/)
  })
}
