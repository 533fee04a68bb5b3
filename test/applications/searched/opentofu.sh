. "$(dirname "$0")/common.sh"

export TF_CLI_ARGS=-no-color

setup() {
  aws s3 mb s3://state
  cat >"$OUT/main.tf" <<'END'
terraform {
  backend "s3" {
    bucket         = "state"
    key            = "shop.tfstate"
    use_path_style = true
    use_lockfile   = true
  }
}
resource "terraform_data" "order" { input = "Order 1" }
END
  tofu -chdir="$OUT" init
}
job() { exec tofu -chdir="$OUT" apply -auto-approve; }

"$@"
