package site_test

import (
	"context"
	"os/exec"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// browserNames lists the programs that the tests can use.
var browserNames = []string{"chromium", "chromium-browser", "google-chrome", "chrome"}

// firstTab owns the browser, and stays blank. It is nil until a test needs the browser.
var firstTab context.Context

// ensureBrowser starts the browser unless it is running, and returns its first tab. The tests share
// the browser to save the time of starting it. Without a usable browser, ensureBrowser skips the test.
func ensureBrowser(t *testing.T) context.Context {
	t.Helper()
	if !browserIsRunning() {
		firstTab = startBrowser(t, findBrowser(t))
	}
	return firstTab
}

func browserIsRunning() bool {
	return firstTab != nil && firstTab.Err() == nil
}

func findBrowser(t *testing.T) string {
	t.Helper()
	for _, name := range browserNames {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("needs a browser, one of %v", browserNames)
	return ""
}

// startBrowser starts a browser and returns its first tab. The browser uses its sandbox, except
// as root, for whom chromedp passes --no-sandbox.
func startBrowser(t *testing.T, program string) context.Context {
	t.Helper()
	tab, stop := chromedp.NewContext(context.Background(),
		chromedp.WithAllocatorOptions(chromedp.ExecPath(program), chromedp.DisableGPU))

	err := chromedp.Do(tab)
	if err == nil {
		return tab
	}

	stop()
	if strings.Contains(err.Error(), "No usable sandbox") {
		t.Skipf("needs a browser with a usable sandbox: %v", err)
	}
	t.Fatal(err)
	return nil
}

// newTab opens a tab that shares no storage or cache with the tabs of other tests.
func newTab(t *testing.T, parent context.Context) context.Context {
	t.Helper()
	tab, closeTab := chromedp.NewContext(parent, chromedp.WithNewBrowserContext())
	t.Cleanup(closeTab)

	if err := chromedp.Do(tab); err != nil {
		t.Fatal(err)
	}
	return tab
}

// closeBrowser asks the browser to exit, and waits until it has. If it were killed, it would leave
// a temporary directory behind.
func closeBrowser() error {
	if firstTab == nil {
		return nil
	}
	if !browserIsRunning() {
		chromedp.FromContext(firstTab).Allocator.Wait() // until chromedp has removed the profile
		return nil
	}

	limited, cancel := context.WithTimeout(firstTab, patience)
	defer cancel()
	return chromedp.Cancel(limited)
}
