export { IAM, type IamDefinition } from './iam/definition.ts'
export { MODEL as STS_MODEL } from './sts/model.ts'
export { sts } from './sts/service.ts'
