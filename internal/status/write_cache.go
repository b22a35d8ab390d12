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

package status

import (
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/utils/keymutex"
)

const (
	// writeCacheTTL is how long the informer cache may lag behind a successful write. On a busy
	// machine the lag is several seconds.
	writeCacheTTL = 10 * time.Second
	// writeCacheSize is the capacity of a WriteCache. It is roughly the number of objects that the manager
	// writes in a few seconds.
	writeCacheSize = 300
)

// WriteCache holds the objects that the API server returned for recent status writes. Controllers that write the status
// of the same objects share one WriteCache. A nil WriteCache stores nothing.
type WriteCache struct {
	objects *cache.LRUExpireCache
	locks   keymutex.KeyMutex
}

// NewWriteCache returns an empty WriteCache.
func NewWriteCache() *WriteCache {
	return &WriteCache{objects: cache.NewLRUExpireCache(writeCacheSize), locks: keymutex.NewHashed(writeCacheSize)}
}

// lock makes the writers of one object take turns. They often react to the same event, and would conflict.
func (c *WriteCache) lock(o Object) (unlock func()) {
	if c == nil {
		return func() {}
	}
	key := string(o.GetUID())
	c.locks.LockKey(key)
	return func() { _ = c.locks.UnlockKey(key) } // Unlocking never fails.
}

// store saves a copy of the object that the API server returned for a write.
func (c *WriteCache) store(written Object) {
	if c == nil {
		return
	}
	written = written.DeepCopyObject().(Object)
	written.SetManagedFields(nil) // managedFields are not used here, and are half of the object's size.
	c.objects.Add(written.GetUID(), written, writeCacheTTL)
}

// newerVersion returns the cached version of an object, if it is newer than the version that was read.
func newerVersion[T Object](c *WriteCache, read T) (newer T, found bool) {
	if c == nil {
		return newer, false
	}
	last, _ := c.objects.Get(read.GetUID())
	if newer, found = last.(T); found {
		order, err := resourceversion.CompareResourceVersion(newer.GetResourceVersion(), read.GetResourceVersion())
		found = err == nil && order > 0
	}
	return newer, found
}
