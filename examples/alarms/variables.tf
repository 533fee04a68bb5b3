variable "cluster_id" {
  description = "The cluster to watch."
  type        = string
}

variable "name_prefix" {
  description = "The start of all names. Give each cluster its own."
  type        = string
  default     = "cloudhsm"
}

variable "actions" {
  description = "ARNs to notify when an alarm fires or clears, such as SNS topics."
  type        = list(string)
  default     = []
}

variable "tags" {
  description = "The tags of each alarm."
  type        = map(string)
  default     = {}
}

variable "keys" {
  description = "So many keys on an HSM are too many. hsm2m.medium holds 16,666. For hsm1.medium, which holds 3,300, take 2500."
  type        = number
  default     = 12500
}

variable "sessions" {
  description = "So many connections to an HSM are too many. It takes 2,048."
  type        = number
  default     = 1800
}

variable "users_left" {
  description = "Room for so many more users is too little."
  type        = number
  default     = 15
}

variable "failed_logins" {
  description = "So many failed logins in five minutes are too many. Each HSM that refuses a login counts it."
  type        = number
  default     = 10
}
