/** Made by `scripts/aws/make-aws-model s3control` from @aws-sdk/client-s3-control 3.1112.0 and botocore 1.43.107 (see NOTICE). */
import type { ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "AWS S3 Control",
  "signingName": "s3",
  "apiVersion": "2018-08-20",
  "endpointPrefix": "s3-control",
  "protocol": "rest-xml",
  "serviceId": "S3 Control",
  "namespace": "com.amazonaws.s3control",
  "operations": {
    "ListTagsForResource": {"method": "GET", "path": "/v20180820/tags/{resourceArn+}", "input": "ListTagsForResourceRequest", "output": "ListTagsForResourceResult"},
    "TagResource": {"method": "POST", "path": "/v20180820/tags/{resourceArn+}", "status": 204, "input": "TagResourceRequest", "output": "TagResourceResult"},
    "UntagResource": {"method": "DELETE", "path": "/v20180820/tags/{resourceArn+}", "status": 204, "input": "UntagResourceRequest", "output": "UntagResourceResult"}
  },
  "shapes": {
    "AccountId": {"type": "string", "max": 64, "pattern": "^\\d{12}$"},
    "ListTagsForResourceRequest": {"type": "structure", "required": ["AccountId", "ResourceArn"], "members": {"AccountId": {"shape": "AccountId", "locationName": "x-amz-account-id", "location": "header"}, "ResourceArn": {"shape": "S3ResourceArn", "locationName": "resourceArn", "location": "uri"}}},
    "ListTagsForResourceResult": {"type": "structure", "members": {"Tags": {"shape": "TagList"}}},
    "S3ResourceArn": {"type": "string", "max": 1011, "pattern": "arn:[^:]+:s3(express)?:[^:].*"},
    "Tag": {"type": "structure", "required": ["Key", "Value"], "members": {"Key": {"shape": "TagKeyString"}, "Value": {"shape": "TagValueString"}}},
    "TagKeyList": {"type": "list", "min": 0, "max": 50, "member": {"shape": "TagKeyString"}},
    "TagKeyString": {"type": "string", "min": 1, "max": 128, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$"},
    "TagList": {"type": "list", "min": 0, "max": 50, "member": {"shape": "Tag", "locationName": "Tag"}},
    "TagResourceRequest": {"type": "structure", "required": ["AccountId", "ResourceArn", "Tags"], "members": {"AccountId": {"shape": "AccountId", "locationName": "x-amz-account-id", "location": "header"}, "ResourceArn": {"shape": "S3ResourceArn", "locationName": "resourceArn", "location": "uri"}, "Tags": {"shape": "TagList"}}},
    "TagResourceResult": {"type": "structure", "members": {}},
    "TagValueString": {"type": "string", "min": 0, "max": 256, "pattern": "^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$"},
    "UntagResourceRequest": {"type": "structure", "required": ["AccountId", "ResourceArn", "TagKeys"], "members": {"AccountId": {"shape": "AccountId", "locationName": "x-amz-account-id", "location": "header"}, "ResourceArn": {"shape": "S3ResourceArn", "locationName": "resourceArn", "location": "uri"}, "TagKeys": {"shape": "TagKeyList", "locationName": "tagKeys", "location": "querystring"}}},
    "UntagResourceResult": {"type": "structure", "members": {}}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  ListTagsForResource: { input: ListTagsForResourceRequest; output: ListTagsForResourceResult }
  TagResource: { input: TagResourceRequest; output: TagResourceResult }
  UntagResource: { input: UntagResourceRequest; output: UntagResourceResult }
}

export type ListTagsForResourceRequest = Readonly<{ AccountId: string; ResourceArn: string }>
export type ListTagsForResourceResult = Readonly<{ Tags?: ReadonlyArray<Tag> | undefined }>
export type Tag = Readonly<{ Key: string; Value: string }>
export type TagResourceRequest = Readonly<{ AccountId: string; ResourceArn: string; Tags: ReadonlyArray<Tag> }>
export type TagResourceResult = Readonly<Record<string, unknown>>
export type UntagResourceRequest = Readonly<{ AccountId: string; ResourceArn: string; TagKeys: ReadonlyArray<string> }>
export type UntagResourceResult = Readonly<Record<string, unknown>>
