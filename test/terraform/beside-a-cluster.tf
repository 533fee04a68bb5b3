provider "aws" {
  region = "eu-west-1"
  default_tags {
    tags = { project = "signing" }
  }
}

data "aws_caller_identity" "current" {}
data "aws_partition" "current" {}

data "aws_availability_zones" "available" {
  state = "available"
}

locals {
  root = "arn:${data.aws_partition.current.partition}:iam::${data.aws_caller_identity.current.account_id}:root"
}

# The network

resource "aws_vpc" "main" {
  cidr_block           = "10.40.0.0/16"
  enable_dns_hostnames = true
}

resource "aws_subnet" "private" {
  count             = 3
  vpc_id            = aws_vpc.main.id
  cidr_block        = cidrsubnet(aws_vpc.main.cidr_block, 8, count.index)
  availability_zone = data.aws_availability_zones.available.names[count.index]
}

resource "aws_security_group" "client" {
  name_prefix = "client-"
  vpc_id      = aws_vpc.main.id

  ingress {
    from_port   = 22
    to_port     = 22
    protocol    = "tcp"
    cidr_blocks = ["192.0.2.0/24", "198.51.100.0/24"]
  }

  egress {
    from_port   = 0
    to_port     = 0
    protocol    = "-1"
    cidr_blocks = ["0.0.0.0/0"]
  }
}

resource "aws_vpc_security_group_ingress_rule" "hsm" {
  security_group_id            = aws_cloudhsm_v2_cluster.main.security_group_id
  referenced_security_group_id = aws_security_group.client.id
  ip_protocol                  = "tcp"
  from_port                    = 2223
  to_port                      = 2225
}

resource "aws_security_group_rule" "offices" {
  security_group_id = aws_cloudhsm_v2_cluster.main.security_group_id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 2223
  to_port           = 2223
  cidr_blocks       = ["10.41.0.0/16", "10.42.0.0/16"]
}

# The cluster

resource "aws_cloudhsm_v2_cluster" "main" {
  hsm_type   = "hsm2m.medium"
  mode       = "FIPS"
  subnet_ids = aws_subnet.private[*].id
}

resource "aws_cloudhsm_v2_hsm" "first" {
  cluster_id = aws_cloudhsm_v2_cluster.main.cluster_id
  subnet_id  = aws_subnet.private[0].id
}

# Its client

data "aws_ami" "linux" {
  most_recent = true
  owners      = ["amazon"]

  filter {
    name   = "name"
    values = ["al2023-ami-2023.*-x86_64"]
  }
}

data "aws_iam_policy_document" "for_ec2" {
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "Service"
      identifiers = ["ec2.amazonaws.com"]
    }
  }
}

resource "aws_iam_role" "client" {
  name               = "hsm-client"
  assume_role_policy = data.aws_iam_policy_document.for_ec2.json
}

resource "aws_iam_role_policy" "describe" {
  role = aws_iam_role.client.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "cloudhsm:DescribeClusters", Resource = "*" }]
  })
}

resource "aws_iam_role_policy_attachment" "ssm" {
  role       = aws_iam_role.client.name
  policy_arn = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"
}

resource "aws_iam_instance_profile" "client" {
  name = "hsm-client"
  role = aws_iam_role.client.name
}

resource "aws_key_pair" "admin" {
  key_name   = "admin"
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFW8w/C4gg9WW5umEsoydniwVl0QzI4OgXgPmoznU6aM admin"
}

resource "aws_instance" "client" {
  ami                    = data.aws_ami.linux.id
  instance_type          = "t3.micro"
  subnet_id              = aws_subnet.private[0].id
  vpc_security_group_ids = [aws_security_group.client.id]
  iam_instance_profile   = aws_iam_instance_profile.client.name
  key_name               = aws_key_pair.admin.key_name
  user_data              = "#!/bin/sh\nconfigure-pkcs11 -a ${aws_cloudhsm_v2_hsm.first.ip_address}\n"

  root_block_device {
    volume_size = 20
    volume_type = "gp3"
    encrypted   = true
    kms_key_id  = aws_kms_key.data.arn
  }

  metadata_options {
    http_tokens = "required"
  }
}

# Keys

data "aws_iam_policy_document" "key" {
  statement {
    sid       = "Account"
    actions   = ["kms:*"]
    resources = ["*"]
    principals {
      type        = "AWS"
      identifiers = [local.root]
    }
  }

  statement {
    sid       = "Services"
    actions   = ["kms:Encrypt*", "kms:Decrypt*", "kms:GenerateDataKey*", "kms:Describe*"]
    resources = ["*"]
    principals {
      type        = "Service"
      identifiers = ["cloudtrail.amazonaws.com", "logs.eu-west-1.amazonaws.com"]
    }
  }
}

resource "aws_kms_key" "data" {
  description             = "volumes, objects and logs"
  enable_key_rotation     = true
  deletion_window_in_days = 7
  policy                  = data.aws_iam_policy_document.key.json
}

resource "aws_kms_alias" "data" {
  name          = "alias/data"
  target_key_id = aws_kms_key.data.key_id
}

resource "aws_kms_key" "signing" {
  key_usage                = "SIGN_VERIFY"
  customer_master_key_spec = "ECC_NIST_P256"
  deletion_window_in_days  = 7
}

resource "aws_kms_grant" "client" {
  name              = "client"
  key_id            = aws_kms_key.data.key_id
  grantee_principal = aws_iam_role.client.arn
  operations        = ["Encrypt", "Decrypt"]

  constraints {
    encryption_context_equals = { purpose = "backup" }
  }
}

resource "aws_cloudwatch_log_group" "client" {
  name              = "/signing/client"
  retention_in_days = 30
  kms_key_id        = aws_kms_key.data.arn
}

# The trail

variable "bucket_tags" {
  default = { holds = "trail", stage = "test" }
}

resource "aws_s3_bucket" "trail" {
  bucket        = "trail-of-signing"
  force_destroy = true
  tags          = var.bucket_tags
}

resource "aws_s3_bucket_public_access_block" "trail" {
  bucket                  = aws_s3_bucket.trail.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_server_side_encryption_configuration" "trail" {
  bucket = aws_s3_bucket.trail.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm     = "aws:kms"
      kms_master_key_id = aws_kms_key.data.arn
    }
  }
}

data "aws_iam_policy_document" "trail" {
  statement {
    actions   = ["s3:GetBucketAcl", "s3:PutObject"]
    resources = [aws_s3_bucket.trail.arn, "${aws_s3_bucket.trail.arn}/AWSLogs/*"]
    principals {
      type        = "Service"
      identifiers = ["cloudtrail.amazonaws.com"]
    }
  }
}

resource "aws_s3_bucket_policy" "trail" {
  bucket = aws_s3_bucket.trail.id
  policy = data.aws_iam_policy_document.trail.json
}

resource "aws_cloudtrail" "main" {
  name                       = "signing"
  s3_bucket_name             = aws_s3_bucket_policy.trail.bucket
  kms_key_id                 = aws_kms_key.data.arn
  enable_log_file_validation = true
}
