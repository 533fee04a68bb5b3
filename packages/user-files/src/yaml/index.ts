export { decodeYaml } from './decode-yaml.ts'
export type { ReadYaml } from './read-yaml.ts'
export { yamlBoolean, yamlNumber } from './scalars.ts'
