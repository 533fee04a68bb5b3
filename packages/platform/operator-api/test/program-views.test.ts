import test from 'ava'
import { awsProgramName, errorKindOf, programName } from '../src/index.ts'

test('the same code is a failure or not, depending on the call', (t) => {
  for (const line of [
    'C_GetAttributeValue CKR_ATTRIBUTE_TYPE_INVALID query',
    'C_GenerateKey CKR_ATTRIBUTE_TYPE_INVALID failure',
    'C_GetAttributeValue CKR_ATTRIBUTE_SENSITIVE answer',
    'C_Logout CKR_USER_NOT_LOGGED_IN probe',
    'C_SignInit CKR_USER_NOT_LOGGED_IN failure',
    'kms:DescribeKey NotFoundException answer',
    'kms:DescribeKey AccessDeniedException failure',
    'kms:Encrypt NotFoundException failure',
    's3:HeadObject NoSuchKey answer',
    's3:HeadObject KMS.NotFoundException failure',
    's3:GetObject NoSuchKey failure',
    's3:GetObject NotModified query',
    's3:GetBucketPolicy NoSuchBucketPolicy answer',
    's3:CreateBucket BucketAlreadyOwnedByYou answer',
    's3:CreateBucket BucketAlreadyExists failure',
    'kms:CreateAlias AlreadyExistsException answer',
  ]) {
    const [call = '', code = '', kind] = line.split(' ')
    t.is<string, string>(errorKindOf({ call, code }), kind ?? '', line)
  }
})

test('a program is named after its script, its application id, or its product', (t) => {
  t.deepEqual(
    [{ program: 'python3', script: 'a.py' }, { program: 'nginx' }, { program: 'pkcs11' }].map((each) =>
      programName(each),
    ),
    ['a.py', 'nginx', 'unnamed program'],
  )
  const agents = [
    'Boto3/1.34 md/Botocore#1.34',
    'aws-sdk-js/3.1 ua/2.1 app/billing',
    'APN/1.0 HashiCorp/1.0 Terraform/1.9',
    '',
  ]
  t.deepEqual(
    agents.map((each) => awsProgramName(each)),
    ['Boto3', 'billing', 'Terraform', 'unnamed program'],
  )
})
