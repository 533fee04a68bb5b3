# What ordinary files have around CloudHSM: everything that hsmlab keeps of the EC2 API, with tags that change.
provider "aws" {
  default_tags {
    tags = { team = "keys" }
  }
}

variable "stage" {
  default = "test"
}

data "aws_caller_identity" "me" {}
data "aws_region" "here" {}
data "aws_availability_zones" "here" {
  state = "available"
}
data "aws_vpc" "default" {
  default = true
}
data "aws_subnets" "default" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.default.id]
  }
}

resource "aws_vpc" "hsm" {
  cidr_block           = "10.20.0.0/16"
  enable_dns_hostnames = true
  enable_dns_support   = true
  tags                 = { Name = "hsm & more", stage = var.stage }
}

resource "aws_subnet" "hsm" {
  count             = 2
  vpc_id            = aws_vpc.hsm.id
  cidr_block        = cidrsubnet(aws_vpc.hsm.cidr_block, 8, count.index)
  availability_zone = data.aws_availability_zones.here.names[count.index]
  tags              = { Name = "hsm-${count.index}", stage = var.stage }
}

resource "aws_security_group" "clients" {
  name_prefix = "clients-"
  description = "Programs with keys"
  vpc_id      = aws_vpc.hsm.id
  ingress {
    description = "TLS"
    from_port   = 443
    to_port     = 443
    protocol    = "tcp"
    cidr_blocks = [aws_vpc.hsm.cidr_block]
  }
  ingress {
    from_port   = 8
    to_port     = 0
    protocol    = "icmp"
    cidr_blocks = ["10.0.0.0/8"]
  }
  ingress {
    from_port = 0
    to_port   = 0
    protocol  = "-1"
    self      = true
  }
  egress {
    from_port        = 0
    to_port          = 0
    protocol         = "-1"
    cidr_blocks      = ["0.0.0.0/0"]
    ipv6_cidr_blocks = ["::/0"]
  }
}

resource "aws_security_group" "hsms" {
  name   = "hsms"
  vpc_id = aws_vpc.hsm.id
}

resource "aws_vpc_security_group_ingress_rule" "clients" {
  security_group_id            = aws_security_group.hsms.id
  referenced_security_group_id = aws_security_group.clients.id
  from_port                    = 2223
  to_port                      = 2225
  ip_protocol                  = "tcp"
  description                  = "for the stage ${var.stage}"
  tags                         = { stage = var.stage }
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id = aws_security_group.hsms.id
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "-1"
}

resource "aws_security_group_rule" "ssh" {
  type              = "ingress"
  security_group_id = aws_security_group.hsms.id
  cidr_blocks       = ["10.20.0.0/24"]
  from_port         = 22
  to_port           = 22
  protocol          = "tcp"
}

resource "aws_internet_gateway" "out" {
  vpc_id = aws_vpc.hsm.id
}

resource "aws_eip" "nat" {
  domain = "vpc"
}

resource "aws_nat_gateway" "out" {
  subnet_id     = aws_subnet.hsm[0].id
  allocation_id = aws_eip.nat.id
  depends_on    = [aws_internet_gateway.out]
}

resource "aws_route_table" "public" {
  vpc_id = aws_vpc.hsm.id
  route {
    cidr_block = "0.0.0.0/0"
    gateway_id = aws_internet_gateway.out.id
  }
}

resource "aws_route_table" "private" {
  vpc_id = aws_vpc.hsm.id
}

resource "aws_route" "nat" {
  route_table_id         = aws_route_table.private.id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id         = aws_nat_gateway.out.id
}

resource "aws_route_table_association" "all" {
  count          = 2
  subnet_id      = aws_subnet.hsm[count.index].id
  route_table_id = count.index == 0 ? aws_route_table.public.id : aws_route_table.private.id
}

resource "aws_vpc_peering_connection" "default" {
  vpc_id      = data.aws_vpc.default.id
  peer_vpc_id = aws_vpc.hsm.id
  auto_accept = true
}

# The module `terraform-aws-modules/vpc` manages these three resources by default.
resource "aws_default_security_group" "closed" {
  vpc_id = aws_vpc.hsm.id
}

resource "aws_default_route_table" "plain" {
  default_route_table_id = aws_vpc.hsm.default_route_table_id
}

resource "aws_default_network_acl" "open" {
  default_network_acl_id = aws_vpc.hsm.default_network_acl_id
  subnet_ids             = [aws_subnet.hsm[0].id]
  dynamic "ingress" {
    for_each = { 100 = ["0.0.0.0/0", null], 101 = [null, "::/0"] }
    content {
      rule_no         = ingress.key
      action          = "allow"
      protocol        = "-1"
      from_port       = 0
      to_port         = 0
      cidr_block      = ingress.value[0]
      ipv6_cidr_block = ingress.value[1]
    }
  }
  egress {
    rule_no    = 100
    action     = "allow"
    protocol   = "-1"
    from_port  = 0
    to_port    = 0
    cidr_block = "0.0.0.0/0"
  }
}

resource "aws_network_acl" "hsms" {
  vpc_id     = aws_vpc.hsm.id
  subnet_ids = [aws_subnet.hsm[1].id]
  ingress {
    rule_no    = 100
    action     = "allow"
    protocol   = "tcp"
    from_port  = 2223
    to_port    = 2225
    cidr_block = "10.0.0.0/8"
  }
}

output "seen" {
  value = [
    data.aws_caller_identity.me.account_id,
    data.aws_region.here.name,
    length(data.aws_subnets.default.ids),
  ]
}

output "vpc" {
  value = aws_vpc.hsm.id
}
