# The alarms with low thresholds, which a few keys and users reach. This folder has its own state, separate from the state for AWS.

variable "cluster_id" {
  type = string
}

module "alarms" {
  source        = "./.."
  cluster_id    = var.cluster_id
  keys          = 3
  sessions      = 5
  users_left    = 1016
  failed_logins = 5
  tags          = { stage = "lab" }
}
