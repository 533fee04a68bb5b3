//go:build hsmlab

package orders

import (
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"
)

// kms sends a request as the AWS SDK does, so that this example needs no module. It returns the status and the body.
func kms(t *testing.T, action, input string) (int, string) {
	t.Helper()
	request, err := http.NewRequest("POST", os.Getenv("AWS_ENDPOINT_URL"), strings.NewReader(input))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/x-amz-json-1.1")
	request.Header.Set("X-Amz-Target", "TrentService."+action)
	// hsmlab checks signatures only with --iam.
	scope := os.Getenv("AWS_ACCESS_KEY_ID") + "/20260101/" + os.Getenv("AWS_REGION") + "/kms/aws4_request"
	request.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential="+scope+", SignedHeaders=host, Signature="+strings.Repeat("0", 64))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(body)
}

const encrypt = `{"KeyId": "alias/hsmlab", "Plaintext": "c2VjcmV0"}`

const attempts = 3

// encryptOrder stands for your code. The AWS SDK does not retry the error of a failed HSM.
func encryptOrder(t *testing.T) (int, string) {
	for attempt := 1; ; attempt++ {
		status, body := kms(t, "Encrypt", encrypt)
		if attempt == attempts || !strings.Contains(body, "KMSInvalidStateException") {
			return status, body
		}
		time.Sleep(time.Duration(attempt) * 100 * time.Millisecond)
	}
}

func TestEncryptionSurvivesAFailedCall(t *testing.T) {
	t.Parallel()
	hsmlab := freshCluster(t)
	hsmlab("POST", "faults", `{"fault": "aws", "action": "kms:Encrypt", "error": "KMSInvalidStateException", "times": 1}`)
	if status, body := encryptOrder(t); status != http.StatusOK {
		t.Fatal(body)
	}
}

func TestEncryptionSurvivesALostZone(t *testing.T) {
	t.Parallel()
	hsmlab := freshCluster(t)
	hsmlab("POST", "faults", `{"fault": "kill-az", "zone": "`+os.Getenv("AWS_REGION")+`a"}`)
	if status, body := kms(t, "Encrypt", encrypt); status != http.StatusOK {
		t.Fatal(body)
	}
}
