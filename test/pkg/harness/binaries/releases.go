/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package binaries

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

// Build is the value of Prepare's servers argument that disables downloads, so that all binaries are built from
// source.
const Build = "build"

// Download is the value of Prepare's servers argument that downloads or builds the pinned versions, and never uses
// conda-forge.
const Download = "download"

// releases downloads released binaries. The zero value downloads nothing.
type releases struct {
	files map[Name]file
	// These timeouts limit connecting, waiting for data, and all downloads together. Beyond them, building from
	// source is faster.
	connect, stall, all time.Duration
	progressInterval    time.Duration
}

// file is the URL and checksum of a released binary, or of an archive that contains it.
type file struct {
	address string
	sum     string
}

// sumsFile lists the checksums of released binaries. The path is relative to the repository root.
const sumsFile = "hack/binaries/SHA256SUMS"

// releasesOf returns the downloads for a value of servers: the upstream sites if it is empty or Download, a mirror
// if it is a URL, and none if it is Build or Conda.
func releasesOf(root, servers string) (releases, error) {
	if servers == Build || servers == Conda {
		return releases{}, nil
	}
	kubernetes, etcd := "https://dl.k8s.io/release/", "https://github.com/etcd-io/etcd/releases/download/"
	if servers != "" && servers != Download {
		mirror, err := url.Parse(servers)
		if err != nil || mirror.Host == "" || (mirror.Scheme != "http" && mirror.Scheme != "https") {
			return releases{}, fmt.Errorf("invalid SERVERS value %q: use %s, %s, %s, or the URL of a mirror such as https://mirror.example.com/servers", servers, Build, Conda, Download)
		}
		kubernetes = strings.TrimSuffix(servers, "/") + "/"
		etcd = kubernetes
	}
	sums, err := checksums(filepath.Join(root, sumsFile))
	if err != nil {
		return releases{}, err
	}
	paths, err := releasedPaths(root, runtime.GOOS, runtime.GOARCH)
	if err != nil {
		return releases{}, err
	}
	files := map[Name]file{}
	for name, path := range paths {
		address := kubernetes + path
		if name == Etcd {
			address = etcd + path
		}
		if sum, listed := sums[path]; listed {
			files[name] = file{address: address, sum: sum}
		}
	}
	return releases{files: files, connect: 3 * time.Second, stall: 10 * time.Second, all: 5 * time.Minute, progressInterval: progressInterval}, nil
}

// releasedPaths returns the download paths of the pinned versions for a platform.
func releasedPaths(root, system, architecture string) (map[Name]string, error) {
	versions, err := requirements(filepath.Join(root, "hack", "binaries"))
	if err != nil {
		return nil, err
	}
	etcd := versions[moduleEtcd]
	paths := map[Name]string{Etcd: fmt.Sprintf("%[1]s/etcd-%[1]s-%[2]s-%[3]s.tar.gz", etcd, system, architecture)}
	for _, name := range []Name{KubeAPIServer, KubeControllerManager, KubeScheduler, Kubectl, Kubelet, KubeProxy} {
		paths[name] = path.Join(versions[moduleKubernetes], "bin", system, architecture, string(name))
	}
	return paths, nil
}

// checksums parses a file in sha256sum format, ignoring comments.
func checksums(file string) (map[string]string, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the checksums of released binaries: %w", err)
	}
	sums := map[string]string{}
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") || strings.TrimSpace(line) == "" {
			continue
		}
		sum, name, ok := strings.Cut(strings.TrimSpace(line), "  ")
		if decoded, err := hex.DecodeString(sum); !ok || err != nil || len(decoded) != sha256.Size {
			return nil, fmt.Errorf("%s: line %q is not in sha256sum format", file, strings.TrimSpace(line))
		}
		sums[name] = sum
	}
	return sums, nil
}

// fetch downloads the missing binaries into target, and prints the reason for each download that fails.
func (r releases) fetch(ctx context.Context, out io.Writer, staging, target string, missing []Name) {
	ctx, cancel := context.WithTimeoutCause(ctx, r.all, errors.New("the downloads timed out"))
	defer cancel()
	unreachable := map[string]bool{}
	var left []Name
	var reason error
	for _, name := range missing {
		file, released := r.files[name]
		if !released {
			continue
		}
		host := file.host()
		if unreachable[host] {
			left = append(left, name)
			continue
		}
		err := r.get(ctx, out, name, file, staging, target)
		var connection *unreachableError
		switch {
		case err == nil:
		case errors.Is(context.Cause(ctx), context.Canceled):
			return
		case errors.As(err, &connection):
			unreachable[host] = true
			left = append(left, name)
			reason = errors.Join(reason, err)
		default:
			printLine(out, "cannot download %s: %v", name, err)
		}
	}
	if len(left) > 0 {
		printLine(out, "cannot download %s: %s", join(left), strings.ReplaceAll(reason.Error(), "\n", "; "))
	}
}

func (f file) host() string {
	address, err := url.Parse(f.address)
	if err != nil {
		return f.address
	}
	return address.Host
}

// unreachableError reports that a host is unreachable, so that further downloads from it are skipped.
type unreachableError struct {
	host string
	err  error
}

func (e *unreachableError) Error() string { return fmt.Sprintf("%s: %v", e.host, e.err) }
func (e *unreachableError) Unwrap() error { return e.err }

// get downloads one binary, verifies its checksum and renames it into place.
func (r releases) get(ctx context.Context, out io.Writer, name Name, from file, staging, target string) error {
	started := time.Now()
	fetched := filepath.Join(staging, "fetched")
	sum, err := r.download(ctx, out, name, from, fetched)
	if err != nil {
		return err
	}
	if sum != from.sum {
		return fmt.Errorf("checksum mismatch for %s: SHA-256 is %s, expected %s from %s", from.address, sum, from.sum, sumsFile)
	}
	if strings.HasSuffix(from.address, ".tar.gz") {
		archive := fetched
		fetched = filepath.Join(staging, string(name))
		if err := unpack(archive, string(name), fetched); err != nil {
			return fmt.Errorf("unpacking %s: %w", from.address, err)
		}
	}
	if err := os.Chmod(fetched, 0o755); err != nil {
		return err
	}
	if err := os.Rename(fetched, filepath.Join(target, string(name))); err != nil {
		return fmt.Errorf("moving the binary into place: %w", err)
	}
	printLine(out, "fetched %s in %s", name, seconds(started))
	return nil
}

// download saves a released file to disk and returns its SHA-256 checksum.
func (r releases) download(ctx context.Context, out io.Writer, name Name, from file, to string) (sum string, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stalled := time.AfterFunc(r.stall, func() { cancel(fmt.Errorf("no data received for %s", r.stall)) })
	defer stalled.Stop()

	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.DialContext = (&net.Dialer{Timeout: r.connect}).DialContext
	transport.TLSHandshakeTimeout = r.connect
	defer transport.CloseIdleConnections()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, from.address, nil)
	if err != nil {
		return "", err
	}
	response, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		var failed *url.Error
		if errors.As(err, &failed) {
			err = failed.Err
		}
		if cause := context.Cause(ctx); cause != nil {
			err = cause
		}
		return "", &unreachableError{host: from.host(), err: err}
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s returned %s", from.address, response.Status)
	}

	file, err := os.Create(to)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	hash := sha256.New()
	var size int64
	lastProgress := time.Now()
	for {
		n, err := io.CopyN(io.MultiWriter(file, hash), response.Body, 1<<20)
		size += n
		if errors.Is(err, io.EOF) {
			return hex.EncodeToString(hash.Sum(nil)), nil
		}
		if err != nil {
			if cause := context.Cause(ctx); cause != nil {
				err = cause
			}
			return "", fmt.Errorf("fetching %s: %w", from.address, err)
		}
		stalled.Reset(r.stall)
		if time.Since(lastProgress) >= r.progressInterval {
			lastProgress = time.Now()
			printLine(out, "fetching %s: %d of %d MB", name, size>>20, response.ContentLength>>20)
		}
	}
}

// unpack extracts the file with the given base name from a .tar.gz archive.
func unpack(archive, name, to string) error {
	packed, err := os.Open(archive)
	if err != nil {
		return err
	}
	defer func() { _ = packed.Close() }()
	unzipped, err := gzip.NewReader(packed)
	if err != nil {
		return err
	}
	for files := tar.NewReader(unzipped); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return fmt.Errorf("the archive does not contain %s: %w", name, fs.ErrNotExist)
		}
		if err != nil {
			return err
		}
		if header.Typeflag != tar.TypeReg || path.Base(header.Name) != name {
			continue
		}
		file, err := os.Create(to)
		if err != nil {
			return err
		}
		_, err = io.Copy(file, files)
		return errors.Join(err, file.Close())
	}
}
