# The alarms with thresholds that a few keys and users reach. This folder has its own state, apart from the one for AWS.

variable "cluster_id" {
  type = string
}

module "alarms" {
  source        = "./.."
  cluster_id    = var.cluster_id
  keys          = 3
  sessions      = 3
  users_left    = 1018
  failed_logins = 5
  tags          = { stage = "lab" }
}
