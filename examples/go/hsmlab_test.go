//go:build hsmlab

package orders

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
)

// TestMain starts an instance for this package. The instance stops when its standard input closes, so it also stops if the tests panic.
func TestMain(m *testing.M) {
	hsmlab := exec.Command("hsmlab", "temporary") // Add options here, such as "--strict".
	hsmlab.Stderr = os.Stderr
	stdin, err := hsmlab.StdinPipe()
	check(err)
	stdout, err := hsmlab.StdoutPipe()
	check(err)
	check(hsmlab.Start())
	line, err := bufio.NewReader(stdout).ReadBytes('\n')
	if err != nil {
		log.Fatal("hsmlab did not start: ", hsmlab.Wait())
	}
	var variables map[string]string
	check(json.Unmarshal(line, &variables))
	for name, value := range variables {
		if value == "" {
			check(os.Unsetenv(name))
		} else {
			check(os.Setenv(name, value))
		}
	}

	// Create the keys that all tests share here.
	_, err = callHsmlab("POST", "checkpoint", "")
	check(err)

	m.Run()
	check(stdin.Close())
	check(hsmlab.Wait())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// callHsmlab calls hsmlab's HTTP API.
func callHsmlab(method, path, body string) (map[string]any, error) {
	request, err := http.NewRequest(method, os.Getenv("HSMLAB_API_URL")+"/v1/"+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+os.Getenv("HSMLAB_API_TOKEN"))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var result map[string]any
	err = json.NewDecoder(response.Body).Decode(&result)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("hsmlab: %v", result["message"])
	}
	return result, err
}

var turn sync.Mutex

// freshCluster gives a test the cluster to itself, reports its faults that hit no call, and logs the refused calls if it fails.
// The result calls the HTTP API. Call it once in each top-level test, after t.Parallel.
func freshCluster(t *testing.T) func(method, path, body string) map[string]any {
	call := func(method, path, body string) map[string]any {
		t.Helper()
		result, err := callHsmlab(method, path, body)
		if err != nil {
			t.Fatal(err)
		}
		if warning, ok := result["warning"]; ok {
			t.Log(warning)
		}
		return result
	}
	// hsmlab chaos explore names the test in each finding, and sets HSMLAB_TEST to run only that test again.
	if selected := os.Getenv("HSMLAB_TEST"); selected != "" && selected != t.Name() {
		t.Skip("HSMLAB_TEST names another test")
	}
	turn.Lock()
	t.Cleanup(turn.Unlock)
	call("POST", "reset", "")
	if os.Getenv("HSMLAB_RUN") != "" {
		call("POST", "test", fmt.Sprintf(`{"name": %q}`, t.Name()))
	}
	t.Cleanup(func() {
		if missed := call("POST", "missed-faults", ""); missed["isFailure"] == true && !t.Skipped() {
			t.Error(missed["summary"])
		} else if missed["summary"] != "" {
			log.Print(t.Name(), ": ", missed["summary"])
		}
		if !t.Failed() {
			return
		}
		if summary := call("GET", "refusals", "")["summary"]; summary != "" {
			t.Log(summary)
		}
	})
	return call
}
