import { declarationSections } from '../declarations.ts'

const INTRODUCTION = `# hsmlab/testing

This page has the declarations of \`hsmlab/testing\`, which works with \`import\` and \`require\`. The types need \`@types/node\`.
[Test suites](../testing/README.md) has examples. The module also exports \`HsmError\` and the types of [\`hsmlab/client\`](hsmlab-client.md).`

const FILES = ['index', 'start-cluster', 'test-cluster', 'messages', 'isolate-tests', 'hsm-client'].map(
  (name) => `packages/testing/src/${name}.ts`,
)

const NAMES = [
  'startCluster',
  'StartOptions',
  'Several',
  'TestCluster',
  'DueWork',
  'ClientConfig',
  'isolateTests',
  'IsolatedTests',
  'Login',
  'HsmClient',
  'P256',
]

export default (): string => `${INTRODUCTION}\n\n${declarationSections(FILES, NAMES)}`
