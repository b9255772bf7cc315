package gormstore

import (
	"slices"

	"gorm.io/gorm"

	"teahouse/pkg/store"
)

const (
	// refundedTag is the tag of a removed upload whose quota has been given back. Its size is that of the pieces that it had stored.
	refundedTag = "refunded"
	// refundedAllowances is how many times Allowance.Bytes one user's interrupted uploads may occupy until they are deleted. Without a
	// limit, a user could fill the disks by interrupting uploads.
	refundedAllowances = 5
)

// refund takes the pieces of an upload off its bucket's use. Call it in the transaction that removes the upload. The pieces get the
// size 0, so that ForgetPieces does not subtract them again.
func refund(tx *gorm.DB, id int64) error {
	var row object
	if err := tx.Where("id = ?", id).Take(&row).Error; err != nil {
		return err
	}
	var parts []int64
	if err := tx.Model(&objectPart{}).Where("object = ?", id).Pluck("id", &parts).Error; err != nil {
		return err
	}
	var pieces []objectPiece
	if err := tx.Where("part IN ?", parts).Find(&pieces).Error; err != nil {
		return err
	}
	var size int64
	for i := range pieces {
		size += pieces[i].Size
		pieces[i].Size = 0
	}
	// The rows are replaced, because the nodes' account may not update this table.
	if err := tx.Where("part IN ?", parts).Delete(&objectPiece{}).Error; err != nil {
		return err
	}
	for some := range slices.Chunk(pieces, 1000) {
		if err := tx.Create(&some).Error; err != nil {
			return err
		}
	}
	if err := tx.Model(&object{ID: id}).Updates(map[string]any{"tag": refundedTag, "size": size}).Error; err != nil {
		return err
	}
	return tx.Model(&bucket{}).Where("id = ?", row.Bucket).Update("used", gorm.Expr("used - ?", size)).Error
}

// checkAllowance returns store.ErrAllowance if a new upload does not fit.
func checkAllowance(tx *gorm.DB, upload object, most store.Allowance) error {
	count, size, refunded := int64(1), upload.Size, int64(0)
	// Query uploads and published objects separately, so that each query can use the index for the name prefix. Uploads come
	// first, so that one published meanwhile is not missed.
	for _, which := range []string{"upload > 0", "upload = 0"} {
		var rows []object
		if err := named(tx.Select("size", "tag").Where("bucket = ?", upload.Bucket).Where(which), most.Prefix, "").Find(&rows).Error; err != nil {
			return err
		}
		for _, row := range rows {
			if row.Tag == refundedTag {
				refunded += row.Size
			} else {
				count++
				size += row.Size
			}
		}
	}
	size += max(0, refunded-refundedAllowances*most.Bytes)
	if count > most.Objects || size > most.Bytes {
		return store.ErrAllowance
	}
	return nil
}
