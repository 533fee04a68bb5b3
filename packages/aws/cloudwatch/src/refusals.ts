import { type Refusal, refuse } from '@hsmlab/aws-front'

export const WRONG_TOKEN: Refusal = refuse('InvalidNextToken', 'The NextToken is not one that this operation gave.')
