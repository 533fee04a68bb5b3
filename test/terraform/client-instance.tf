# The client instance of a cluster, with what people put beside it. `later` changes all that can change in place.
provider "aws" {
  default_tags { tags = { project = "keys" } }
}

variable "later" { default = false }

data "aws_region" "here" {}
data "aws_caller_identity" "me" {}

data "aws_ami" "linux" {
  most_recent = true
  owners      = ["amazon"]
  filter {
    name   = "name"
    values = ["al2023-ami-2023.*-x86_64"]
  }
}

data "aws_ami" "ubuntu" {
  most_recent = true
  owners      = ["099720109477"]
  filter {
    name   = "name"
    values = ["ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-*"]
  }
  filter {
    name   = "virtualization-type"
    values = ["hvm"]
  }
}

resource "aws_vpc" "main" {
  cidr_block = "10.8.0.0/16"
}

resource "aws_subnet" "clients" {
  vpc_id                  = aws_vpc.main.id
  cidr_block              = "10.8.1.0/24"
  map_public_ip_on_launch = true
}

resource "aws_security_group" "inline" {
  vpc_id = aws_vpc.main.id
  ingress {
    description = "SSH"
    protocol    = "tcp"
    from_port   = 22
    to_port     = 22
    cidr_blocks = var.later ? ["10.1.0.0/24"] : ["10.1.0.0/24", "10.2.0.0/24"]
  }
  ingress {
    description = "SSH among the members"
    protocol    = "tcp"
    from_port   = 22
    to_port     = 22
    self        = true
  }
  egress {
    protocol         = "-1"
    from_port        = 0
    to_port          = 0
    cidr_blocks      = ["0.0.0.0/0"]
    ipv6_cidr_blocks = ["::/0"]
  }
}

resource "aws_security_group" "hsm" {
  vpc_id = aws_vpc.main.id
}

resource "aws_security_group_rule" "ranges" {
  security_group_id = aws_security_group.hsm.id
  description       = var.later ? "offices" : "office"
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 2223
  to_port           = 2225
  cidr_blocks       = ["10.1.0.0/24", "10.2.0.0/24"]
}

resource "aws_security_group_rule" "group" {
  security_group_id        = aws_security_group.hsm.id
  type                     = "ingress"
  protocol                 = "tcp"
  from_port                = 2223
  to_port                  = 2225
  source_security_group_id = aws_security_group.inline.id
}

resource "aws_vpc_security_group_ingress_rule" "range" {
  security_group_id = aws_security_group.hsm.id
  ip_protocol       = "tcp"
  from_port         = 2223
  to_port           = 2225
  cidr_ipv4         = var.later ? "10.4.0.0/24" : "10.3.0.0/24"
  tags              = { Name = "range" }
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id            = aws_security_group.hsm.id
  ip_protocol                  = "-1"
  referenced_security_group_id = aws_security_group.inline.id
}

resource "aws_key_pair" "admin" {
  key_name   = "admin"
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINdamAGCsQq31Uv+08lkBzoO4XLz2qYjJa8CGmj3B1Ea admin@example.com"
  tags       = { stage = var.later ? "two" : "one" }
}

resource "aws_kms_key" "main" {
  deletion_window_in_days = 7
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect    = "Allow"
        Principal = { AWS = "arn:aws:iam::${data.aws_caller_identity.me.account_id}:root" }
        Action    = "kms:*"
        Resource  = "*"
      },
      {
        Effect    = "Allow"
        Principal = { Service = "logs.${data.aws_region.here.id}.amazonaws.com" }
        Action    = ["kms:Encrypt*", "kms:Decrypt*", "kms:GenerateDataKey*", "kms:Describe*"]
        Resource  = "*"
        Condition = { ArnLike = { "kms:EncryptionContext:aws:logs:arn" = "arn:aws:logs:*:*:log-group:/clients/*" } }
      },
    ]
  })
}

resource "aws_cloudwatch_log_group" "client" {
  name              = "/clients/one"
  retention_in_days = var.later ? 0 : 30
  kms_key_id        = var.later ? null : aws_kms_key.main.arn
  tags              = var.later ? { stage = "two" } : { first = "yes" }
}

resource "aws_iam_instance_profile" "first" { name = "first" }
resource "aws_iam_instance_profile" "second" { name = "second" }

resource "aws_instance" "client" {
  ami                         = data.aws_ami.linux.id
  instance_type               = var.later ? "t3.small" : "t3.micro"
  subnet_id                   = aws_subnet.clients.id
  private_ip                  = "10.8.1.50"
  associate_public_ip_address = true
  vpc_security_group_ids      = var.later ? [aws_security_group.hsm.id] : [aws_security_group.inline.id, aws_security_group.hsm.id]
  key_name                    = aws_key_pair.admin.key_name
  iam_instance_profile        = var.later ? aws_iam_instance_profile.second.name : aws_iam_instance_profile.first.name
  monitoring                  = !var.later
  source_dest_check           = var.later
  ebs_optimized               = true
  root_block_device {
    encrypted             = true
    kms_key_id            = aws_kms_key.main.arn
    volume_size           = var.later ? 30 : 20
    delete_on_termination = var.later
    tags                  = { Name = "root" }
  }
  credit_specification { cpu_credits = var.later ? "unlimited" : "standard" }
}

resource "aws_instance" "bastion" {
  ami                  = data.aws_ami.ubuntu.id
  instance_type        = "m5.large"
  subnet_id            = aws_subnet.clients.id
  iam_instance_profile = var.later ? aws_iam_instance_profile.first.name : null
  user_data            = "#!/bin/sh\necho ${var.later}\n"
  volume_tags          = { Name = "bastion" }
  ebs_block_device {
    device_name = "/dev/sdf"
    volume_size = 2
  }
}

resource "aws_eip" "bastion" {
  instance = aws_instance.bastion.id
  domain   = "vpc"
}

resource "aws_network_interface" "fixed" {
  subnet_id       = aws_subnet.clients.id
  security_groups = [aws_security_group.hsm.id]
}

resource "aws_instance" "fixed" {
  ami           = "ami-0c55b159cbfafe1f0"
  instance_type = "t2.micro"
  root_block_device { volume_type = "gp3" }
  maintenance_options { auto_recovery = var.later ? "disabled" : "default" }
  private_dns_name_options { enable_resource_name_dns_a_record = var.later }
  metadata_options {
    http_tokens            = var.later ? "optional" : "required"
    instance_metadata_tags = "enabled"
  }
  network_interface {
    device_index         = 0
    network_interface_id = aws_network_interface.fixed.id
  }
}
