provider "aws" {
  region = "eu-west-1"
  default_tags {
    tags = { project = "keys" }
  }
}

variable "stage" {
  default = "one"
}

data "aws_caller_identity" "current" {}

data "aws_iam_session_context" "current" {
  arn = data.aws_caller_identity.current.arn
}

data "aws_iam_policy" "ssm" {
  name = "AmazonSSMManagedInstanceCore"
}

data "aws_iam_policy_document" "trust" {
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "Service"
      identifiers = ["ec2.amazonaws.com"]
    }
  }
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "AWS"
      identifiers = [data.aws_caller_identity.current.account_id]
    }
    condition {
      test     = "StringEquals"
      variable = "sts:ExternalId"
      values   = ["${var.stage} + 100%"]
    }
  }
}

data "aws_iam_policy_document" "keys" {
  statement {
    actions   = ["kms:Decrypt", "cloudhsm:Describe*"]
    resources = ["arn:aws:kms:*:*:alias/${var.stage}/&{aws:username}"]
  }
}

resource "aws_iam_policy" "keys" {
  name_prefix = "keys-"
  path        = "/hsm/"
  description = "Uses the keys"
  policy      = data.aws_iam_policy_document.keys.json
  tags        = { stage = var.stage }
}

resource "aws_iam_role" "client" {
  name                  = "client"
  path                  = "/hsm/"
  description           = "Stage ${var.stage}"
  max_session_duration  = var.stage == "one" ? 3600 : 7200
  assume_role_policy    = data.aws_iam_policy_document.trust.json
  permissions_boundary  = var.stage == "one" ? "arn:aws:iam::aws:policy/PowerUserAccess" : null
  force_detach_policies = true
  tags                  = { (var.stage) = "yes" }
}

resource "aws_iam_role" "monitoring" {
  name_prefix         = "monitoring-"
  assume_role_policy  = data.aws_iam_policy_document.trust.json
  managed_policy_arns = ["arn:aws:iam::aws:policy/service-role/AmazonRDSEnhancedMonitoringRole"]
  inline_policy {
    name   = "keys"
    policy = data.aws_iam_policy_document.keys.json
  }
}

resource "aws_iam_role_policy" "client" {
  role   = aws_iam_role.client.id
  policy = data.aws_iam_policy_document.keys.json
}

resource "aws_iam_role_policy_attachment" "ssm" {
  role       = aws_iam_role.client.name
  policy_arn = data.aws_iam_policy.ssm.arn
}

resource "aws_iam_instance_profile" "client" {
  name = "client"
  role = aws_iam_role.client.name
  tags = { stage = var.stage }
}

resource "aws_iam_service_linked_role" "cloudhsm" {
  aws_service_name = "cloudhsm.amazonaws.com"
  description      = "Stage ${var.stage}"
}

resource "aws_iam_user" "ci" {
  name          = "ci"
  path          = "/${var.stage}/"
  force_destroy = true
}

resource "aws_iam_access_key" "ci" {
  user   = aws_iam_user.ci.name
  status = var.stage == "one" ? "Active" : "Inactive"
}

resource "aws_iam_user_policy" "ci" {
  user   = aws_iam_user.ci.name
  policy = data.aws_iam_policy_document.keys.json
}

resource "aws_iam_user_policy_attachment" "ci" {
  user       = aws_iam_user.ci.name
  policy_arn = "arn:aws:iam::aws:policy/AWSCloudHSMReadOnlyAccess"
}

resource "aws_iam_group" "officers" {
  name = "officers"
}

resource "aws_iam_group_membership" "officers" {
  name  = "officers"
  group = aws_iam_group.officers.name
  users = [aws_iam_user.ci.name]
}

resource "aws_iam_group_policy" "officers" {
  group  = aws_iam_group.officers.name
  policy = data.aws_iam_policy_document.keys.json
}

resource "aws_iam_policy_attachment" "keys" {
  name       = "keys"
  policy_arn = aws_iam_policy.keys.arn
  roles      = [aws_iam_role.client.name]
  users      = [aws_iam_user.ci.name]
  groups     = [aws_iam_group.officers.name]
}

data "aws_iam_role" "client" {
  name = aws_iam_role.client.id
}

data "aws_iam_roles" "hsm" {
  path_prefix = aws_iam_role.client.path
  depends_on  = [aws_iam_role.client]
}

data "aws_iam_user" "ci" {
  user_name = aws_iam_user.ci.id
}

data "aws_iam_instance_profile" "client" {
  name = aws_iam_instance_profile.client.id
}

output "found" {
  value = join(" ", concat(
    [data.aws_iam_role.client.arn, data.aws_iam_user.ci.user_name, data.aws_iam_instance_profile.client.role_name],
    tolist(data.aws_iam_roles.hsm.names)
  ))
}
