. "$(dirname "$0")/common.sh"

HOST=${AWS_ENDPOINT_URL#http://}
S3CMD="s3cmd --config=/dev/null --host=$HOST --host-bucket=$HOST --no-ssl --region=us-east-1
  --access_key=$AWS_ACCESS_KEY_ID --secret_key=$AWS_SECRET_ACCESS_KEY"

setup() { echo 'Order 1' >order && $S3CMD mb s3://files && $S3CMD put order s3://files/new/order; }
job() { exec $S3CMD mv --recursive s3://files/new/ s3://files/done/; }

"$@"
