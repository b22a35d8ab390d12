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

// Package failure sorts the errors of requests to a workload cluster into a few classes that a status can name.
package failure

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// Class is a kind of error. It has none of the error's text, which can change with each attempt, and can quote a
// request or a response. Values are comparable, and the zero value means that the class is unknown.
type Class struct {
	kind kind
	// code is the HTTP status code of a rejected request.
	code int
}

type kind int

const (
	unknown kind = iota
	noAnswer
	refused
	unresolved
	certificate
	rejected
)

// ClassOf returns the class of an error, which may be nil.
func ClassOf(err error) Class {
	var response apierrors.APIStatus
	switch {
	case err == nil:
		return Class{}
	case errors.As(err, &response):
		return Class{kind: rejected, code: int(response.Status().Code)}
	case errors.As(err, new(*net.DNSError)):
		return Class{kind: unresolved}
	case isCertificateError(err):
		return Class{kind: certificate}
	case IsTimeout(err) || errors.Is(err, syscall.EHOSTUNREACH) || errors.Is(err, syscall.ENETUNREACH):
		return Class{kind: noAnswer}
	case isRefusal(err):
		return Class{kind: refused}
	default:
		return Class{}
	}
}

// IsTimeout reports whether err is a context deadline or a network timeout.
func IsTimeout(err error) bool {
	var timeout net.Error
	return errors.Is(err, context.DeadlineExceeded) || (errors.As(err, &timeout) && timeout.Timeout())
}

// isCertificateError reports whether the client rejected the server's certificate, or the server sent a TLS alert.
func isCertificateError(err error) bool {
	var operation *net.OpError
	return errors.As(err, new(*tls.CertificateVerificationError)) || (errors.As(err, &operation) && operation.Op == "remote error")
}

// isRefusal includes all the ways in which a load balancer without a backend ends a connection. They alternate, so
// separate classes would cause status writes.
func isRefusal(err error) bool {
	endings := []error{syscall.ECONNREFUSED, syscall.ECONNRESET, syscall.EPIPE, io.EOF, io.ErrUnexpectedEOF}
	return slices.ContainsFunc(endings, func(ending error) bool { return errors.Is(err, ending) }) || utilnet.IsProbableEOF(err)
}

// IsDenial reports whether the credentials or a certificate were rejected. Any other class can be an outage of the cluster,
// even a refused connection: a load balancer refuses new ones while the API server is not ready, and keeps the old ones.
func (c Class) IsDenial() bool {
	return c.kind == certificate || c.code == http.StatusUnauthorized || c.code == http.StatusForbidden
}

// Explain returns the problem and its remedy. secret is the name of the Cluster's kubeconfig Secret.
func (c Class) Explain(secret string) string {
	switch c.kind {
	case noAnswer:
		return "there is no answer from the address in Secret " + secret + ". Check that the API server is running, and that no firewall blocks the manager"
	case refused:
		return "the connection to the address in Secret " + secret + " was refused or closed. Check that the API server is running at that address"
	case unresolved:
		return "the host name in Secret " + secret + " cannot be resolved. Check that name, and the DNS of the management cluster"
	case certificate:
		return "a TLS certificate was rejected. Check that the CA, the address and the client certificate in Secret " + secret + " match the API server"
	case rejected:
		return c.explainStatus(secret)
	default:
		return "check that its API server is running and that Secret " + secret + " has valid credentials"
	}
}

func (c Class) explainStatus(secret string) string {
	problem := strings.TrimSpace(fmt.Sprintf("the server responds with HTTP status %d %s", c.code, http.StatusText(c.code)))
	if c.code == http.StatusUnauthorized {
		return problem + ". Replace the credentials in Secret " + secret
	}
	return problem + ". Check the API server, and any proxy at the address in Secret " + secret
}
