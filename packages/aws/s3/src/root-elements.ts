import type { ServiceModel, Shape } from '@hsmlab/aws-front'

/** The root elements of responses, from the Amazon S3 API Reference. Botocore's models lack these names. */
const ROOTS: Readonly<Record<string, string>> = {
  CompleteMultipartUploadOutput: 'CompleteMultipartUploadResult',
  CreateMultipartUploadOutput: 'InitiateMultipartUploadResult',
  DeleteObjectsOutput: 'DeleteResult',
  GetBucketAccelerateConfigurationOutput: 'AccelerateConfiguration',
  GetBucketAclOutput: 'AccessControlPolicy',
  GetBucketCorsOutput: 'CORSConfiguration',
  GetBucketLifecycleConfigurationOutput: 'LifecycleConfiguration',
  GetBucketLocationOutput: 'LocationConstraint',
  GetBucketLoggingOutput: 'BucketLoggingStatus',
  GetBucketRequestPaymentOutput: 'RequestPaymentConfiguration',
  GetBucketTaggingOutput: 'Tagging',
  GetBucketVersioningOutput: 'VersioningConfiguration',
  GetBucketWebsiteOutput: 'WebsiteConfiguration',
  GetObjectAclOutput: 'AccessControlPolicy',
  GetObjectAttributesOutput: 'GetObjectAttributesResponse',
  GetObjectTaggingOutput: 'Tagging',
  ListBucketsOutput: 'ListAllMyBucketsResult',
  ListMultipartUploadsOutput: 'ListMultipartUploadsResult',
  ListObjectVersionsOutput: 'ListVersionsResult',
  ListObjectsOutput: 'ListBucketResult',
  ListObjectsV2Output: 'ListBucketResult',
  ListPartsOutput: 'ListPartsResult',
}

/** The text of the root element is the Region. */
const LOCATION: Shape = {
  type: 'structure',
  members: { LocationConstraint: { shape: 'BucketLocationConstraint', locationName: '#text' } },
}

/** Adds the root elements of S3's responses to the model. */
export const withRootElements = <Model extends Pick<ServiceModel, 'shapes'>>(model: Model): Model => {
  const shapes = { ...model.shapes, GetBucketLocationOutput: LOCATION }
  const named = Object.entries(shapes).map(([name, shape]): readonly [string, Shape] => {
    const locationName = ROOTS[name]
    return [name, locationName === undefined ? shape : { ...shape, locationName }]
  })
  return { ...model, xmlNamespace: 'http://s3.amazonaws.com/doc/2006-03-01/', shapes: Object.fromEntries(named) }
}
