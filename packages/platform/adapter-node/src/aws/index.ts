export { type AwsEndpoint, postSigned } from './post-signed.ts'
export { awsRequestSigner } from './request-signer.ts'
export { signedHeaders } from './signed-headers.ts'
