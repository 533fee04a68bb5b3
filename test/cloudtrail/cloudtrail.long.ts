import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { until } from '../support/until.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'
import { requireTool } from '../support/tools.ts'

/** The example trail from the provider's documentation, with a KMS key added. */
const TRAIL = `
provider "aws" {
  s3_use_path_style = true
}

data "aws_caller_identity" "current" {}

variable "stage" { default = "test" }

locals {
  account = data.aws_caller_identity.current.account_id
  trail   = "arn:aws:cloudtrail:us-east-1:\${local.account}:trail/audit"
}

resource "aws_kms_key" "audit" {
  deletion_window_in_days = 7
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      { Effect = "Allow", Principal = { AWS = "arn:aws:iam::\${local.account}:root" }, Action = "kms:*", Resource = "*" },
      {
        Effect    = "Allow"
        Principal = { Service = "cloudtrail.amazonaws.com" }
        Action    = "kms:GenerateDataKey*"
        Resource  = "*"
        Condition = { StringEquals = { "aws:SourceArn" = local.trail, "kms:EncryptionContext:aws:cloudtrail:arn" = local.trail } }
      }
    ]
  })
}

resource "aws_s3_bucket" "audit" {
  bucket        = "audit"
  force_destroy = true
}

data "aws_iam_policy_document" "audit" {
  statement {
    actions   = ["s3:GetBucketAcl"]
    resources = [aws_s3_bucket.audit.arn]
    principals {
      type        = "Service"
      identifiers = ["cloudtrail.amazonaws.com"]
    }
  }
  statement {
    actions   = ["s3:PutObject"]
    resources = ["\${aws_s3_bucket.audit.arn}/logs/AWSLogs/\${local.account}/*"]
    principals {
      type        = "Service"
      identifiers = ["cloudtrail.amazonaws.com"]
    }
    condition {
      test     = "StringEquals"
      variable = "s3:x-amz-acl"
      values   = ["bucket-owner-full-control"]
    }
    condition {
      test     = "StringEquals"
      variable = "aws:SourceArn"
      values   = [local.trail]
    }
  }
}

resource "aws_s3_bucket_policy" "audit" {
  bucket = aws_s3_bucket.audit.id
  policy = data.aws_iam_policy_document.audit.json
}

resource "aws_cloudtrail" "audit" {
  depends_on                 = [aws_s3_bucket_policy.audit]
  name                       = "audit"
  s3_bucket_name             = aws_s3_bucket.audit.id
  s3_key_prefix              = "logs"
  kms_key_id                 = aws_kms_key.audit.arn
  enable_log_file_validation = true
  is_multi_region_trail      = true
  tags                       = { stage = var.stage }

  event_selector {
    read_write_type           = "All"
    include_management_events = true
    data_resource {
      type   = "AWS::S3::Object"
      values = ["\${aws_s3_bucket.audit.arn}/orders/"]
    }
  }
}
`

test('Terraform creates a trail with its bucket and key, finds no drift, changes it, and destroys it', async (t) => {
  const [prepared, aws] = [await withTerraform(t, '--empty'), requireTool(t, 'aws')]
  if (prepared === undefined || aws === undefined) return
  const { terraform, instance, surroundings } = prepared
  const cwd = join(instance.data, 'terraform')
  await mkdir(cwd)
  await writeFile(join(cwd, 'main.tf'), TRAIL)
  const env = { ...instance.env, ...surroundings }
  const does = async (shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
    const { text } = await run(terraform, args, { cwd, env })
    t.regex(text, shows)
  }
  await does(/successfully initialized/, 'init')
  await does(/Apply complete! Resources: 4 added/, 'apply', '-auto-approve')
  await does(/No changes\./, 'plan')
  const validated = () =>
    run(
      aws,
      [
        'cloudtrail',
        'validate-logs',
        '--trail-arn',
        'arn:aws:cloudtrail:us-east-1:000000000000:trail/audit',
        '--start-time',
        '2020-01-01T00:00:00Z',
      ],
      { env },
    )
  const { text } = await until(validated, (result) => result.text.includes('log files valid'))
  t.notRegex(text, /INVALID/)
  const later = ['-var', 'stage=production']
  await does(/0 added, 1 changed, 0 destroyed/, 'apply', '-auto-approve', ...later)
  await does(/No changes\./, 'plan', ...later)
  await does(/4 destroyed/, 'destroy', '-auto-approve', ...later)
})
