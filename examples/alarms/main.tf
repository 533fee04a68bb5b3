terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.0"
    }
  }
}

# No alarm names an HsmId, because an HSM that is replaced gets a new one.
# With ClusterId alone, Maximum and Minimum are those of the cluster's HSMs.
locals {
  cluster = { ClusterId = var.cluster_id }
}

resource "aws_cloudwatch_metric_alarm" "unhealthy" {
  alarm_name          = "${var.name_prefix}-hsm-unhealthy"
  alarm_description   = "An HSM of ${var.cluster_id} is unhealthy, or the cluster reports nothing."
  namespace           = "AWS/CloudHSM"
  metric_name         = "HsmUnhealthy"
  dimensions          = local.cluster
  statistic           = "Maximum"
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = 1
  period              = 300
  evaluation_periods  = 1
  treat_missing_data  = "breaching"
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags
}

resource "aws_cloudwatch_metric_alarm" "near_limit" {
  for_each = {
    token-keys   = { metric = "HsmKeysTokenOccupied", threshold = var.keys }
    session-keys = { metric = "HsmKeysSessionOccupied", threshold = var.keys }
    sessions     = { metric = "HsmSessionCount", threshold = var.sessions }
  }

  alarm_name          = "${var.name_prefix}-${each.key}"
  alarm_description   = "An HSM of ${var.cluster_id} is near its limit of ${replace(each.key, "-", " ")}."
  namespace           = "AWS/CloudHSM"
  metric_name         = each.value.metric
  dimensions          = local.cluster
  statistic           = "Maximum"
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = each.value.threshold
  period              = 300
  evaluation_periods  = 1
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags
}

# Token keys and session keys share one limit.
resource "aws_cloudwatch_metric_alarm" "all_keys" {
  alarm_name          = "${var.name_prefix}-all-keys"
  alarm_description   = "Token keys and session keys of ${var.cluster_id} together are near the limit."
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = var.keys
  evaluation_periods  = 1
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags

  metric_query {
    id          = "keys"
    expression  = "SUM([token, session])"
    return_data = true
  }

  dynamic "metric_query" {
    for_each = { token = "HsmKeysTokenOccupied", session = "HsmKeysSessionOccupied" }
    content {
      id = metric_query.key
      metric {
        namespace   = "AWS/CloudHSM"
        metric_name = metric_query.value
        dimensions  = local.cluster
        stat        = "Maximum"
        period      = 300
      }
    }
  }
}

# The metric counts the remaining user slots, so it falls as users are created.
resource "aws_cloudwatch_metric_alarm" "users" {
  alarm_name          = "${var.name_prefix}-users"
  alarm_description   = "An HSM of ${var.cluster_id} is near its limit of users."
  namespace           = "AWS/CloudHSM"
  metric_name         = "HsmUsersAvailable"
  dimensions          = local.cluster
  statistic           = "Minimum"
  comparison_operator = "LessThanOrEqualToThreshold"
  threshold           = var.users_left
  period              = 300
  evaluation_periods  = 1
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags
}

# A count that changes on all HSMs also differs within that period. So the periods are short, and the difference must last.
resource "aws_cloudwatch_metric_alarm" "differ" {
  for_each = { keys = "HsmKeysTokenOccupied", users = "HsmUsersAvailable" }

  alarm_name          = "${var.name_prefix}-${each.key}-differ"
  alarm_description   = "The HSMs of ${var.cluster_id} have different numbers of ${each.key}."
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  evaluation_periods  = 5
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags

  metric_query {
    id          = "difference"
    expression  = "most - least"
    return_data = true
  }

  dynamic "metric_query" {
    for_each = { most = "Maximum", least = "Minimum" }
    content {
      id = metric_query.key
      metric {
        namespace   = "AWS/CloudHSM"
        metric_name = each.value
        dimensions  = local.cluster
        stat        = metric_query.value
        period      = 60
      }
    }
  }
}

# AWS has no metric for failed logins. They are in the HSMs' audit logs.
resource "aws_cloudwatch_log_metric_filter" "failed_logins" {
  name           = "${var.name_prefix}-failed-logins"
  log_group_name = "/aws/cloudhsm/${var.cluster_id}"
  pattern        = "CN_LOGIN \"HSM Error\""

  metric_transformation {
    namespace = "HsmAudit/${var.cluster_id}"
    name      = "FailedLogins"
    value     = "1"
  }
}

resource "aws_cloudwatch_metric_alarm" "failed_logins" {
  alarm_name          = "${var.name_prefix}-failed-logins"
  alarm_description   = "Logins to ${var.cluster_id} fail. Somebody may be guessing a password."
  namespace           = aws_cloudwatch_log_metric_filter.failed_logins.metric_transformation[0].namespace
  metric_name         = aws_cloudwatch_log_metric_filter.failed_logins.metric_transformation[0].name
  statistic           = "Sum"
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = var.failed_logins
  period              = 300
  evaluation_periods  = 1
  treat_missing_data  = "notBreaching"
  alarm_actions       = var.actions
  ok_actions          = var.actions
  tags                = var.tags
}
