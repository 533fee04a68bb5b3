/** A server at this address counts requests. It stands for a team's endpoint, a proxy, and a source of credentials. */
export const ELSEWHERE = 'http://127.0.0.1:3128'

/** `profile`: lines for every profile of the AWS config. `isHarmless`: today's clients prefer the instance's variables anyway. */
export type Setting = Readonly<{ variables?: NodeJS.ProcessEnv; profile?: string; isHarmless?: true }>

const ROLE = 'arn:aws:iam::111122223333:role/developer'

/** What developers have in their shells ("Settings reference", AWS SDKs and Tools Reference Guide). */
export const SETTINGS: Readonly<Record<string, Setting>> = {
  'a profile with a role': { variables: { AWS_PROFILE: 'dev' }, profile: `role_arn = ${ROLE}\nsource_profile = base` },
  'a missing profile': { variables: { AWS_DEFAULT_PROFILE: 'gone' } },
  'an expired session': {
    variables: {
      AWS_ACCESS_KEY_ID: 'ASIAIOSFODNN7EXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'example',
      AWS_SESSION_TOKEN: 'example',
      AWS_CREDENTIAL_EXPIRATION: '2020-01-01T00:00:00Z',
    },
  },
  'the role of a CI job': {
    variables: {
      AWS_ROLE_ARN: ROLE,
      AWS_WEB_IDENTITY_TOKEN_FILE: 'aws-config',
      AWS_CONTAINER_CREDENTIALS_FULL_URI: ELSEWHERE,
    },
    isHarmless: true,
  },
  FIPS: { profile: 'use_fips_endpoint = true' },
  'dual-stack': {
    variables: { AWS_USE_DUALSTACK_ENDPOINT: 'true' },
    profile: 'use_dualstack_endpoint = true\ns3 =\n  use_dualstack_endpoint = true',
  },
  'endpoint variables': {
    variables: Object.fromEntries(
      ['', '_KMS', '_CLOUDHSM_V2', '_STS', '_S3'].map((end) => [`AWS_ENDPOINT_URL${end}`, ELSEWHERE]),
    ),
  },
  'endpoints and a Region in the config': {
    variables: { AWS_REGION: 'eu-north-1', AWS_DEFAULT_REGION: 'eu-north-1' },
    profile: `region = eu-north-1\nendpoint_url = ${ELSEWHERE}\nservices = team`,
    isHarmless: true,
  },
  'ignored endpoints': {
    variables: { AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true' },
    profile: 'ignore_configured_endpoint_urls = true',
  },
  'a proxy': {
    variables: {
      ...Object.fromEntries(['HTTP_PROXY', 'http_proxy', 'HTTPS_PROXY', 'ALL_PROXY'].map((name) => [name, ELSEWHERE])),
      no_proxy: '.corp.example',
      NODE_USE_ENV_PROXY: '1',
    },
  },
}

export const ALL_SETTINGS: Setting = {
  variables: Object.fromEntries(Object.values(SETTINGS).flatMap(({ variables = {} }) => Object.entries(variables))),
  profile: Object.values(SETTINGS)
    .flatMap(({ profile }) => profile ?? [])
    .join('\n'),
}

export const awsConfigOf = ({ profile = '' }: Setting): string => `[default]
${profile}
[profile dev]
${profile}
[profile base]
aws_access_key_id = AKIAIOSFODNN7EXAMPLE
aws_secret_access_key = example
[services team]
kms =
  endpoint_url = ${ELSEWHERE}
`
